package network.superblock.superblock;

import network.superblock.protocol.SuperblockNumber;

/** The state of publishing to L1. */
public sealed interface PublishingStatus {

  /** This replica is not the leader, or has not polled L1 yet. */
  record Starting() implements PublishingStatus {}

  /**
   * Publishing works normally.
   *
   * @param published the highest superblock on L1
   * @param missing how many superblocks are not on L1 yet
   */
  record Working(SuperblockNumber published, int missing) implements PublishingStatus {}

  /** Publishing is paused until a rollback of superblocks is finalized on L1. */
  record Held(long rollBack) implements PublishingStatus {}

  /** L1 holds superblocks that were not read from the slot topic yet. */
  record Behind(SuperblockNumber unknown) implements PublishingStatus {}

  /** The next superblock cannot currently be published to L1. */
  record Stuck(SuperblockNumber next, String reason) implements PublishingStatus {}

  /** Publishing has stopped until an operator acts. */
  record Halted(SuperblockNumber at, SuperblockNumber lastValid, String reason)
      implements PublishingStatus {}

  /** L1 or the database does not respond. */
  record Unavailable(String reason) implements PublishingStatus {}
}
