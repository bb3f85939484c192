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
 * A rollback in the settlement contract, which voids published superblocks. {@code ordinal} numbers
 * the rollbacks from 1, for deduplication.
 */
public sealed interface SettlementEvent extends ProtocolMessage {

  long ordinal();

  /** A rollback of superblocks is in an L1 block that is not final yet. */
  record RollBackSeen(long ordinal) implements SettlementEvent {}

  /** An L1 reorg has removed the transaction that rolled back superblocks. */
  record RollBackReorgedOut(long ordinal) implements SettlementEvent {}

  /**
   * A rollback of superblocks is final on L1. The event is sent again if the publisher builds
   * another superblock before it applies the rollback.
   *
   * @param lastValid the last superblock that remains
   * @param last the last superblock that was ever built; all after {@code lastValid} are void
   * @param xts the xTs of the void superblocks: the next superblocks settle them again
   */
  record RollBackFinalized(
      long ordinal,
      SettledState lastValid,
      SuperblockNumber last,
      SortedMap<InstanceId, CommittedBundle> xts)
      implements SettlementEvent {

    public RollBackFinalized {
      xts = Collections.unmodifiableSortedMap(new TreeMap<>(xts));
    }
  }

  /**
   * The state of settlement after a superblock.
   *
   * @param slot the slot that produced the superblock
   * @param heads the settled head of each rollup that had one, with all of its mailbox's roots
   */
  record SettledState(
      SuperblockNumber number, Hash32 hash, Slot slot, SortedMap<ChainId, ChainHead> heads) {

    public SettledState {
      heads = Collections.unmodifiableSortedMap(new TreeMap<>(heads));
    }
  }
}
