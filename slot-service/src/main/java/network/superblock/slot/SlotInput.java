package network.superblock.slot;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.slot.domain.PublisherInput;

/** An input to a publisher replica's event loop, such as a Kafka record or a timer. */
public sealed interface SlotInput {

  /** A record from the current leader was read from the slot topic. */
  record EntryRead(SlotEntry entry) implements SlotInput {}

  /** Kafka acknowledged the leader's slot topic records, with latency {@code took}. */
  record Acknowledged(List<SlotRecord> records, Duration took) implements SlotInput {}

  /** The timer scheduled for {@code at} has fired. */
  record TimerFired(Instant at) implements SlotInput {}

  /** Wraps an input that is passed unchanged to the publisher's state machine. */
  record OtherInput(PublisherInput input) implements SlotInput {}
}
