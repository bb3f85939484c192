package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.superblock.api.ProtocolJson;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.postgres.LeaderElection;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.postgres.OverloadRepository;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Shares the queue leader's list of overloaded rollups with all replicas through Postgres. Never
 * blocks; a failed read or write is soon retried. Thread-safe.
 */
@Component
public final class SharedOverload {

  private static final Logger log = LoggerFactory.getLogger(SharedOverload.class);

  /** How often the list is written and read. A backlog changes by a bundle with every block. */
  private static final Duration PERIOD = Duration.ofMillis(250);

  /** How long the queue leader's list stays valid. An idle leader renews it once a second. */
  private static final Duration LIFETIME = Duration.ofSeconds(3);

  interface NameAsKey {
    @JsonKey
    String value();

    @JsonCreator
    static CallerName parse(String value) {
      return CallerName.parse(value);
    }
  }

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new ProtocolJson())
          .addMixIn(CallerName.class, NameAsKey.class)
          .build();

  private final OverloadRepository rows;
  private final LeaderElection election;
  private final InstantSource clock;
  private final AtomicReference<Instant> exchangedAt = new AtomicReference<>(Instant.EPOCH);
  private volatile Overload newest = Overload.NONE;
  private volatile Overload written = Overload.NONE;

  SharedOverload(OverloadRepository rows, LeaderElection election, InstantSource clock) {
    this.rows = rows;
    this.election = election;
    this.clock = clock;
  }

  /** Returns which rollups are overloaded, or none if the queue leader's report is stale. */
  public Overload current() {
    if (!election.isLeader()) {
      exchangeIfDue(
          () -> rows.shared().doOnNext(it -> newest = JSON.readValue(it, Overload.class)));
    }
    var known = newest;
    return isWithin(LIFETIME, known.at()) ? known : Overload.NONE;
  }

  /**
   * Updates the list of overloaded rollups, and writes it to Postgres periodically for the other
   * replicas. An empty list is written only once.
   */
  void publish(Overload overload) {
    newest = overload;
    if (!overload.backlogs().isEmpty() || !written.backlogs().isEmpty()) {
      exchangeIfDue(() -> {
        written = overload;
        return rows.share(JSON.writeValueAsString(overload));
      });
    }
  }

  private void exchangeIfDue(Supplier<Mono<?>> statement) {
    var last = requireNonNull(exchangedAt.get());
    if (!isWithin(PERIOD, last) && exchangedAt.compareAndSet(last, clock.instant())) {
      statement
          .get()
          .timeout(LIFETIME)
          .subscribe(
              _ -> {}, e -> log.debug("cannot share the overload: {}", Failures.describe(e)));
    }
  }

  /** Returns whether {@code time} is within {@code limit} of now, in the past or the future. */
  private boolean isWithin(Duration limit, Instant time) {
    return Duration.between(time, clock.instant()).abs().compareTo(limit) < 0;
  }
}
