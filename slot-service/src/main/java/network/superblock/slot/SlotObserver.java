package network.superblock.slot;

import java.time.Duration;
import java.util.List;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.leadership.LeadershipState;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.slot.SlotState;

/** Watches a replica at work, from the replica's own thread. */
public interface SlotObserver {

  /** A record of the log was read, on every replica. */
  default void read(SlotEntry entry, SlotState state) {}

  /** The leader's records were acknowledged after {@code took}. */
  default void written(List<SlotRecord> records, Duration took) {}

  /** The leader has read a message from a rollup, the queue or L1. */
  default void received(ProtocolMessage message) {}

  /** This replica's role has changed. */
  default void leadershipChanged(LeadershipState leadershipState) {}
}
