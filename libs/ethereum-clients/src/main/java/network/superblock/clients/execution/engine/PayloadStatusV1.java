package network.superblock.clients.execution.engine;

import java.util.Optional;
import network.superblock.ethereum.Hash32;

/**
 * A client's verdict on a block, as it stands on the wire.
 *
 * @param latestValidHash the newest valid block on the way to the judged one, if the client knows
 *     it
 * @param validationError why the block is invalid, in the client's words
 */
public record PayloadStatusV1(
    Status status, Optional<Hash32> latestValidHash, Optional<String> validationError) {

  public enum Status {
    VALID,
    INVALID,
    SYNCING,
    ACCEPTED,
    INVALID_BLOCK_HASH
  }
}
