package network.superblock.service.kafka;

import java.time.Instant;
import network.superblock.protocol.message.slot.InputOffsets;
import org.apache.kafka.clients.admin.OffsetSpec;

/**
 * A Kafka reader's start position in each partition, which is the later of two positions.
 *
 * @param start a position for all partitions, such as the earliest offset or a timestamp
 * @param next the offsets at which to resume individual partitions
 */
public record ReadFrom(OffsetSpec start, InputOffsets next) {

  /** Starts a Kafka reader at the first record written at or after {@code time}. */
  public static ReadFrom since(Instant time) {
    // Clamp the timestamp to zero, because Kafka uses negative ones for "earliest" and "latest".
    var millis = Math.max(0, time.toEpochMilli());
    return new ReadFrom(OffsetSpec.forTimestamp(millis), InputOffsets.NONE);
  }

  public static ReadFrom beginning() {
    return offsets(InputOffsets.NONE);
  }

  public static ReadFrom end() {
    return new ReadFrom(OffsetSpec.latest(), InputOffsets.NONE);
  }

  public static ReadFrom offsets(InputOffsets next) {
    return new ReadFrom(OffsetSpec.earliest(), next);
  }
}
