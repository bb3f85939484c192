package network.superblock.clients.execution.engine;

import java.util.Optional;
import network.superblock.ethereum.Bytes;

/**
 * The response to {@code engine_forkchoiceUpdated}.
 *
 * @param payloadId identifies the build that the client has started, if one was requested
 */
public record ForkchoiceUpdatedResponse(PayloadStatusV1 payloadStatus, Optional<Bytes> payloadId) {}
