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
 * An event about a rollback, in which the settlement contract on L1 voids published superblocks.
 * Each event carries the rollback's ordinal, counted from 1, so that duplicates can be detected.
 */
public sealed interface SettlementEvent extends ProtocolMessage {

  long ordinal();

  /** A rollback of superblocks is in an L1 block that is not final yet. */
  record RollBackSeen(long ordinal) implements SettlementEvent {}

  /** An L1 reorg has removed the transaction that rolled back superblocks. */
  record RollBackReorgedOut(long ordinal) implements SettlementEvent {}

  /**
   * A rollback of superblocks is final on L1. A superblock that the publisher builds before it has
   * processed this event is void too, and causes an updated event.
   *
   * @param lastValid the state after the last superblock that remains valid
   * @param last the highest void superblock
   * @param xts the xTs of the void superblocks, which later superblocks must settle again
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
