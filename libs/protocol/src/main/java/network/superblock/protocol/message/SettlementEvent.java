package network.superblock.protocol.message;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.CommittedBundle;

/**
 * A message from superblock-service about void superblocks. The leader ignores duplicates. See
 * docs/spec/publisher.md, "Settlement rollbacks".
 */
public sealed interface SettlementEvent extends ProtocolMessage {

  /** An event about a rollback, in which the settlement contract voids published superblocks. */
  sealed interface OnL1 extends SettlementEvent {

    /** Returns the rollback's number, counted from 1. */
    long ordinal();
  }

  /** An event that voids every superblock that the leader has built after the last valid one. */
  sealed interface Voids extends SettlementEvent {

    /** Returns the state after the last superblock that remains valid. */
    SettledState lastValid();
  }

  /** A rollback of superblocks is in an L1 block that is not final yet. */
  record RollBackSeen(long ordinal) implements OnL1 {}

  /** An L1 reorg has removed the transaction that rolled back superblocks. */
  record RollBackReorgedOut(long ordinal) implements OnL1 {}

  /** A rollback of superblocks is final on L1. */
  record RollBackFinalized(long ordinal, SettledState lastValid) implements OnL1, Voids {}

  /**
   * Asks the leader to rebuild a superblock that was refused before it reached L1.
   *
   * @param refused the slot that produced the refused superblock
   */
  record RebuildRequested(Slot refused, SettledState lastValid) implements Voids {}

  /**
   * Returns a batch of the void superblocks' xTs to the leader, which settles them again. The
   * bundles of all void superblocks form one sequence, and a batch is a range of it.
   *
   * @param from the position of the first bundle, counted from 0
   * @param to the position after the last bundle
   */
  record VoidXts(long from, long to, SortedMap<InstanceId, CommittedBundle> xts)
      implements SettlementEvent {

    public VoidXts {
      if (from < 0 || to <= from) {
        throw new IllegalArgumentException("no range of bundles: %d to %d".formatted(from, to));
      }
      xts = Collections.unmodifiableSortedMap(new TreeMap<>(xts));
    }
  }

  /**
   * The state that is settled on L1 as of a given superblock.
   *
   * @param slot the slot that produced the superblock
   * @param heads each rollup's latest settled block, if it has one, with the mailbox roots after
   *     that block
   */
  record SettledState(
      SuperblockNumber number, Hash32 hash, Slot slot, SortedMap<ChainId, ChainHead> heads) {

    public SettledState {
      heads = Collections.unmodifiableSortedMap(new TreeMap<>(heads));
    }
  }
}
