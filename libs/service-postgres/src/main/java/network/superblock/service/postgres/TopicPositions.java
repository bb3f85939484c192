package network.superblock.service.postgres;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.slot.InputOffsets;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.r2dbc.core.DatabaseClient.GenericExecuteSpec;
import reactor.core.publisher.Mono;

/**
 * Stores a Kafka reader's offsets in Postgres, and rejects writes from a process that a newer one
 * has replaced. Save the offsets in the same transaction as the effects of the records read. The
 * service's migrations create the table {@code topic_position (reader text PRIMARY KEY, epoch
 * bigint NOT NULL, position jsonb NOT NULL)}.
 */
public final class TopicPositions {

  private final DatabaseClient database;

  public TopicPositions(DatabaseClient database) {
    this.database = database;
  }

  /**
   * A process's exclusive right to store a Kafka reader's offsets, until another process takes
   * over.
   *
   * @param position the stored offsets at the time when the lease was acquired
   */
  public record Lease(String reader, long epoch, LogPosition position) {}

  private record PositionJson(
      long next, Term term, String leader, long l1Block, SortedMap<String, Long> offsets) {}

  private record Row(long epoch, String position) {}

  /**
   * Acquires the exclusive right to store a Kafka reader's offsets, and fences off the previous
   * process. A reader without stored offsets starts at the beginning of its topics.
   */
  public Mono<Lease> takeOver(String reader) {
    return database
        .sql(
            """
            INSERT INTO topic_position AS p VALUES ($1, 1, $2::jsonb)
            ON CONFLICT (reader) DO UPDATE SET epoch = p.epoch + 1 RETURNING epoch, position::text
            """)
        .bindValues(List.of(reader, write(LogPosition.START)))
        .mapProperties(Row.class)
        .one()
        .map(row -> new Lease(reader, row.epoch(), read(row.position())));
  }

  /** Returns a Kafka reader's stored offsets, without fencing off the process that writes them. */
  public Mono<LogPosition> peek(String reader) {
    return database
        .sql("SELECT position::text FROM topic_position WHERE reader = $1")
        .bind(0, reader)
        .mapValue(String.class)
        .one()
        .map(TopicPositions::read)
        .defaultIfEmpty(LogPosition.START);
  }

  /**
   * Stores a Kafka reader's offsets. Fails with a {@link DeposedException} if another process has
   * since acquired the lease on them.
   */
  public Mono<Void> save(Lease lease, LogPosition position) {
    var update =
        "UPDATE topic_position SET position = $3::jsonb WHERE reader = $1 AND epoch = $2 RETURNING ''";
    return fenced(lease, database.sql(update).bind(2, write(position))).then();
  }

  /**
   * Reads a Kafka reader's stored offsets, and locks their row until the transaction ends. Fails
   * with a {@link DeposedException} if another process has taken over.
   */
  public Mono<LogPosition> lock(Lease lease) {
    var select =
        "SELECT position::text FROM topic_position WHERE reader = $1 AND epoch = $2 FOR UPDATE";
    return fenced(lease, database.sql(select)).map(TopicPositions::read);
  }

  private static Mono<String> fenced(Lease lease, GenericExecuteSpec statement) {
    return statement
        .bind(0, lease.reader())
        .bind(1, lease.epoch())
        .mapValue(String.class)
        .one()
        .switchIfEmpty(Mono.error(() -> new DeposedException(lease.epoch())));
  }

  private static String write(LogPosition position) {
    var slot = position.slot();
    var leader = slot.leader().orElse(new Leader(new Term(0), ""));
    return JsonRows.JSON.writeValueAsString(
        new PositionJson(
            slot.next(),
            leader.term(),
            leader.replica(),
            slot.l1Block(),
            position.others().next()));
  }

  private static LogPosition read(String json) {
    var stored = JsonRows.JSON.readValue(json, PositionJson.class);
    var leader =
        Optional.of(new Leader(stored.term(), stored.leader()))
            .filter(_ -> !stored.leader().isEmpty());
    return new LogPosition(
        new SlotLogPosition(stored.next(), leader, stored.l1Block()),
        new InputOffsets(stored.offsets()));
  }
}
