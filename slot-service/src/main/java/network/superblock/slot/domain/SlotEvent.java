package network.superblock.slot.domain;

import java.util.List;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.slot.domain.scheduling.SlotRules;

/** An input of the leader's state machine. Timeouts are events too. */
sealed interface SlotEvent {

  record TookLead() implements SlotEvent {}

  /**
   * A new slot is due to start.
   *
   * @param inputs the offsets up to which the input topics have been read
   */
  record SlotDue(Slot slot, ActiveRollups rollups, InputOffsets inputs) implements SlotEvent {}

  record Received(ProtocolMessage message) implements SlotEvent {}

  /** A new leader has replayed the slot's bundle offers and cancellations, listed in order. */
  record OffersReplayed(List<ProtocolMessage> messages) implements SlotEvent {}

  record VotingTimedOut(InstanceId instance) implements SlotEvent {}

  /** At most {@link SlotRules#sealGrace} remains until the slot stops accepting xTs. */
  record CutoverNear(Slot slot) implements SlotEvent {}

  record CutoverReached(Slot slot) implements SlotEvent {}
}
