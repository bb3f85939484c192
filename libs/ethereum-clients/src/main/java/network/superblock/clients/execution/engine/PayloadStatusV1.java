package network.superblock.clients.execution.engine;

import java.util.Optional;
import network.superblock.ethereum.Hash32;

/**
 * An execution client's verdict on a block, in the Engine API's format.
 *
 * @param latestValidHash the newest valid block on this block's branch, if the client knows it
 * @param validationError the client's reason why the block is invalid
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
