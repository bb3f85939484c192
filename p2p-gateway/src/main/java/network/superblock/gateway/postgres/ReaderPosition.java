package network.superblock.gateway.postgres;

import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.messages.log.LogPosition;
import network.superblock.service.postgres.TopicPositions;

/** The offsets at which a Kafka consumer starts, and a callback that saves its progress. */
public record ReaderPosition(LogPosition start, Consumer<LogPosition> saver) {

  public static ReaderPosition open(Optional<TopicPositions> table, String reader) {
    if (table.isEmpty()) {
      return new ReaderPosition(LogPosition.START, _ -> {});
    }
    var lease = table.get().takeOver(reader).blockOptional().orElseThrow();
    return new ReaderPosition(lease.position(), next -> table.get().save(lease, next).block());
  }
}
