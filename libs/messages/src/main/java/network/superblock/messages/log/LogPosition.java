package network.superblock.messages.log;

import java.util.TreeMap;
import network.superblock.protocol.message.slot.InputOffsets;

/**
 * A service's read position in all Kafka topics.
 *
 * @param slot the position from which to continue reading the slot topic
 * @param others the next offset in each partition of the other topics
 */
public record LogPosition(SlotLogPosition slot, InputOffsets others) {

  public static final LogPosition START =
      new LogPosition(SlotLogPosition.BEGINNING, InputOffsets.NONE);

  /** Returns whether a Kafka record was already consumed, since it may be delivered twice. */
  public boolean isPast(SlotEntry entry) {
    return entry.offset() < slot.next();
  }

  public boolean isPast(ReceivedRecord record) {
    return record.offset() < others.next().getOrDefault(partition(record), 0L);
  }

  public LogPosition after(SlotEntry entry) {
    return new LogPosition(entry.after(), others);
  }

  public LogPosition after(ReceivedRecord record) {
    var next = new TreeMap<>(others.next());
    next.put(partition(record), record.offset() + 1);
    return new LogPosition(slot, new InputOffsets(next));
  }

  private static String partition(ReceivedRecord record) {
    return record.topic().topicName() + "-" + record.partition();
  }
}
