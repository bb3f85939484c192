package network.superblock.xtqueue.fold;

import java.time.Instant;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.runtime.kafka.SlotPlace;

/** A record that the fold has read. */
public sealed interface LogRecord {

  /**
   * A record of the current leader in the slot topic.
   *
   * @param offset where it stands in its topic's one partition
   * @param after where to go on after it
   */
  record OfSlot(SlotRecord record, long offset, Instant at, SlotPlace after) implements LogRecord {}

  /**
   * A record of another topic.
   *
   * @param partition {@code topic-partition}
   */
  record OfTopic(ProtocolMessage message, String partition, long offset, Instant at)
      implements LogRecord {}

  /** Says whether it is a heartbeat of the publisher, or a verdict that puts no xT in a block. */
  default boolean changesNothing() {
    return switch (this) {
      case OfSlot r -> r.record() instanceof SlotRecord.LeaderClaim;
      case OfTopic(BlockVerdict.Accepted block, _, _, _) -> block.xts().isEmpty();
      case OfTopic r -> r.message() instanceof BlockVerdict;
    };
  }
}
