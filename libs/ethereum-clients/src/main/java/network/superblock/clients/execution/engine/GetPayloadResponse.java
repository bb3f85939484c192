package network.superblock.clients.execution.engine;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;

/**
 * A block that a client has built. The response's other fields are not read.
 *
 * @param executionRequests empty if the client leaves the field out, as it does before Prague
 */
public record GetPayloadResponse(
    ExecutionPayloadV3 executionPayload, Optional<List<Bytes>> executionRequests) {}
