package network.superblock.gateway.postgres;

import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.messages.log.LogPosition;
import network.superblock.service.postgres.TopicPositions;

/** A Kafka consumer's stored offsets. Without Postgres, topics are read from the beginning. */
public record ReaderPosition(LogPosition start, Consumer<LogPosition> saver) {

  public static ReaderPosition open(Optional<TopicPositions> table, String reader) {
    if (table.isEmpty()) {
      return new ReaderPosition(LogPosition.START, _ -> {});
    }
    var lease = table.get().takeOver(reader).blockOptional().orElseThrow();
    return new ReaderPosition(lease.position(), next -> table.get().save(lease, next).block());
  }
}
