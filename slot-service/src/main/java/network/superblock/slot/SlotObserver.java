package network.superblock.slot;

import java.time.Duration;
import java.util.List;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.slot.domain.SlotState;
import network.superblock.slot.domain.leadership.LeadershipState;

/** Watches a replica at work, from the replica's own thread. */
public interface SlotObserver {

  /** Hears that a record of the log was read. Every replica calls it. */
  default void read(SlotEntry entry, SlotState state) {}

  /** Hears that Kafka has acknowledged the leader's records, after {@code took}. */
  default void written(List<SlotRecord> records, Duration took) {}

  /** Hears that the leader has read a message from a rollup, the queue or L1. */
  default void received(ProtocolMessage message) {}

  /** Hears that this replica's role has changed. */
  default void leadershipChanged(LeadershipState leadershipState) {}
}
