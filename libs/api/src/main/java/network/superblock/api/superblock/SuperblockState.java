package network.superblock.api.superblock;

/** The state of a superblock. */
public enum SuperblockState {
  /** It passed the check, and no L1 transaction was sent for it yet. */
  QUEUED,
  /** An L1 transaction was sent for it, and is in no canonical block. */
  SENT,
  /** It stands in an L1 block that is not final. */
  INCLUDED,
  /** It stands in a final L1 block. */
  FINALIZED,
  /** A settlement rollback has made it void. */
  ROLLED_BACK,
  /** It failed the check, or builds on a superblock that did. */
  REFUSED
}
