package network.superblock.superblock.domain;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.settlement.L1BlockRef;

/** A difference between L1 and the stored state. */
public sealed interface L1Change {

  /** A settlement rollback is on L1 but not final yet, so publishing is paused. */
  record RollBackSeen(long ordinal) implements L1Change {}

  /** An L1 reorg has removed the rollback. */
  record RollBackReorgedOut(long ordinal) implements L1Change {}

  /** A settlement rollback is final: the superblocks after {@code lastValid} are void. */
  record RolledBack(
      long ordinal, SuperblockNumber lastValid, Hash32 lastValidHash, L1BlockRef block)
      implements L1Change {}

  /** The superblock was included in an L1 block. */
  record Included(SuperblockNumber number, Hash32 hash, L1Inclusion where) implements L1Change {}

  /** An L1 reorg removed the block that contained the superblock. */
  record Reorged(SuperblockNumber number, Hash32 hash) implements L1Change {}

  /** The L1 block that holds the superblock is final. */
  record Finalized(SuperblockNumber number, Hash32 hash, L1Inclusion where) implements L1Change {}

  /** Advances the L1 cursor: all events up to this block are final and covered by prior changes. */
  record Followed(long block) implements L1Change {}
}
