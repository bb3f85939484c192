package network.superblock.runtime.postgres;

import io.r2dbc.spi.Readable;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.runtime.kafka.Received;
import network.superblock.runtime.kafka.SlotEntry;
import network.superblock.runtime.kafka.SlotPlace;
import org.springframework.r2dbc.core.DatabaseClient.GenericExecuteSpec;

/**
 * How far a service has read the topics.
 *
 * @param slot the place after the last record of the slot topic
 * @param others the next offset in each partition of the other topics
 */
public record LogPosition(SlotPlace slot, InputOffsets others) {

  public static final LogPosition START = new LogPosition(SlotPlace.BEGINNING, InputOffsets.NONE);

  /** Says whether the record lies before this position. Readers may deliver a record twice. */
  public boolean isPast(SlotEntry entry) {
    return entry.offset() < slot.next();
  }

  public boolean isPast(Received record) {
    return record.offset() < others.next().getOrDefault(partition(record), 0L);
  }

  public LogPosition after(SlotEntry entry) {
    return new LogPosition(entry.after(), others);
  }

  public LogPosition after(Received record) {
    var next = new TreeMap<>(others.next());
    next.put(partition(record), record.offset() + 1);
    return new LogPosition(slot, new InputOffsets(next));
  }

  private static String partition(Received record) {
    return record.topic().topicName() + "-" + record.partition();
  }

  /** Sets the columns, whose values {@link #bind} gives as {@code $1} to {@code $6}. */
  public static final String COLUMNS =
      "next_slot_offset = $1, term = $2, leader = $3, l1_block = $4, partitions = $5::text[],"
          + " next_offsets = $6::bigint[]";

  // No replica has this name.
  private static final String NOBODY = "";

  public GenericExecuteSpec bind(GenericExecuteSpec update) {
    return update
        .bind(0, slot.next())
        .bind(1, slot.leader().map(leader -> leader.term().value()).orElse(0L))
        .bind(2, slot.leader().map(Leader::replica).orElse(NOBODY))
        .bind(3, slot.l1Block())
        .bind(4, others.next().keySet().toArray(String[]::new))
        .bind(5, others.next().values().toArray(Long[]::new));
  }

  public static LogPosition read(Readable row) {
    var replica = required(row, "leader", String.class);
    var leader = new Leader(new Term(required(row, "term", Long.class)), replica);
    var place =
        new SlotPlace(
            required(row, "next_slot_offset", Long.class),
            replica.equals(NOBODY) ? Optional.empty() : Optional.of(leader),
            required(row, "l1_block", Long.class));
    var partitions = required(row, "partitions", String[].class);
    var offsets = required(row, "next_offsets", Long[].class);
    var next = new TreeMap<String, Long>();
    for (var i = 0; i < partitions.length; i++) next.put(partitions[i], offsets[i]);
    return new LogPosition(place, new InputOffsets(next));
  }

  private static <T> T required(Readable row, String column, Class<T> type) {
    return Objects.requireNonNull(row.get(column, type), column);
  }
}
