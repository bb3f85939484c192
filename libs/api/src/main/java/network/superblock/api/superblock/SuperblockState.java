package network.superblock.api.superblock;

/** The state of a superblock. */
public enum SuperblockState {
  /** The superblock passed validation, and its L1 transaction has not been sent yet. */
  QUEUED,
  /** The superblock's L1 transaction was sent, but is in no canonical block. */
  SENT,
  /** The superblock is in an L1 block that is not finalized. */
  INCLUDED,
  /** The superblock is in a finalized L1 block. */
  FINALIZED,
  /** A settlement rollback has voided the superblock. */
  ROLLED_BACK,
  /** The superblock or one of its ancestors failed validation. */
  REFUSED
}
