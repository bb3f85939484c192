package network.superblock.superblock.domain;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.settlement.L1BlockRef;

/** A difference between L1 and the stored state. */
public sealed interface L1Change {

  /** A rollback is not final yet, and publishing waits for it. */
  record RollBackSeen(long ordinal) implements L1Change {}

  /** An L1 reorg has removed the rollback. */
  record RollBackReorgedOut(long ordinal) implements L1Change {}

  /** A rollback is final: what lies above {@code lastValid} is void. */
  record RolledBack(
      long ordinal, SuperblockNumber lastValid, Hash32 lastValidHash, L1BlockRef block)
      implements L1Change {}

  /** The superblock stands in an L1 block. */
  record Included(SuperblockNumber number, Hash32 hash, L1Inclusion where) implements L1Change {}

  /** The L1 block that held the superblock is gone. */
  record Reorged(SuperblockNumber number, Hash32 hash) implements L1Change {}

  /** The L1 block that holds the superblock is final. */
  record Finalized(SuperblockNumber number, Hash32 hash, L1Inclusion where) implements L1Change {}

  /** All events up to this L1 block are final, and applied once the preceding changes are. */
  record Followed(long block) implements L1Change {}
}
