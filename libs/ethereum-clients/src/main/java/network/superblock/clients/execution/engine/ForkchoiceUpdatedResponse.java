package network.superblock.clients.execution.engine;

import java.util.Optional;
import network.superblock.ethereum.Bytes;

/**
 * The answer to a fork choice.
 *
 * @param payloadId names the block that the client has begun to build, if it was asked for one
 */
public record ForkchoiceUpdatedResponse(PayloadStatusV1 payloadStatus, Optional<Bytes> payloadId) {}
