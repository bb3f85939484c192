package network.superblock.slot;

import java.time.Duration;
import java.util.List;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.slot.domain.SlotState;
import network.superblock.slot.domain.leadership.LeadershipState;

/** A listener for a replica's events. Called on the replica's own thread. */
public interface SlotObserver {

  /** Called on every replica after it reads a slot log record. */
  default void read(SlotEntry entry, SlotState state) {}

  /** Called when Kafka acknowledges the leader's records; {@code took} is the latency. */
  default void written(List<SlotRecord> records, Duration took) {}

  /** Called when the leader reads a message from a rollup, the queue or L1. */
  default void received(ProtocolMessage message) {}

  /** Called when this replica's role in the leader election changes. */
  default void leadershipChanged(LeadershipState leadershipState) {}
}
