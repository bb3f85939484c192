package network.superblock.superblock.domain;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.settlement.L1BlockRef;

/** A change in the superblocks' status on L1 that the database does not reflect yet. */
public sealed interface L1Change {

  /** A settlement rollback is on L1 but not final yet, so publishing is paused. */
  record RollBackSeen(long ordinal) implements L1Change {}

  /** An L1 reorg has removed a transaction that rolled back superblocks. */
  record RollBackReorgedOut(long ordinal) implements L1Change {}

  /** A rollback is final on L1: the superblocks after {@code lastValid} are discarded. */
  record RolledBack(
      long ordinal, SuperblockNumber lastValid, Hash32 lastValidHash, L1BlockRef block)
      implements L1Change {}

  /** The superblock was included in an L1 block. */
  record Included(SuperblockNumber number, Hash32 hash, L1Inclusion where) implements L1Change {}

  /** An L1 reorg removed the block that contained the superblock. */
  record Reorged(SuperblockNumber number, Hash32 hash) implements L1Change {}

  /** The L1 block that holds the superblock is final. */
  record Finalized(SuperblockNumber number, Hash32 hash, L1Inclusion where) implements L1Change {}

  /** Records that all settlement events up to this L1 block are final and processed. */
  record Followed(long block) implements L1Change {}
}
