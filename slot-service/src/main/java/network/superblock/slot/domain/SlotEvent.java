package network.superblock.slot.domain;

import java.util.List;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.slot.domain.scheduling.SlotRules;

/** What can happen to the publisher's leader. Time is an event like any other. */
sealed interface SlotEvent {

  record TookLead() implements SlotEvent {}

  /**
   * It is time for a new slot.
   *
   * @param inputs up to where the inputs have been read
   */
  record SlotDue(Slot slot, ActiveRollups rollups, InputOffsets inputs) implements SlotEvent {}

  record Received(ProtocolMessage message) implements SlotEvent {}

  /** A new leader has read the slot's offers and withdrawals again, in this order. */
  record OffersReadAgain(List<ProtocolMessage> messages) implements SlotEvent {}

  record VotingTimedOut(InstanceId instance) implements SlotEvent {}

  /** At most {@link SlotRules#sealGrace} is left until the cutover. */
  record CutoverNear(Slot slot) implements SlotEvent {}

  record CutoverReached(Slot slot) implements SlotEvent {}
}
