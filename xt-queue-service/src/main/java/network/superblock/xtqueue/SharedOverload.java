package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.superblock.api.ProtocolJson;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.postgres.LeaderElection;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.domain.scheduler.QuoteLimiter;
import network.superblock.xtqueue.postgres.OverloadRepository;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Shares the queue leader's list of overloaded rollups with all replicas through Postgres. Never
 * blocks; a failed read or write is retried a second later. Thread-safe.
 */
@Component
public final class SharedOverload {

  private static final Logger log = LoggerFactory.getLogger(SharedOverload.class);

  private static final Duration PERIOD = Duration.ofSeconds(1);

  /**
   * How long the queue leader's list of overloaded rollups stays valid. It spans three polling
   * periods, because the list takes up to two to reach the other replicas.
   */
  private static final Duration LIFETIME = PERIOD.multipliedBy(3);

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
  private final QuoteLimiter quotes = new QuoteLimiter();
  private volatile Overload newest = Overload.NONE;

  SharedOverload(OverloadRepository rows, LeaderElection election, InstantSource clock) {
    this.rows = rows;
    this.election = election;
    this.clock = clock;
  }

  /** Returns whether the queue has capacity for the caller's signed xT on these rollups. */
  boolean admitsXt(Set<ChainId> chains, CallerName caller) {
    return current().backlogOf(chains).map(it -> it.admitsXt(caller)).orElse(true);
  }

  /**
   * Returns whether a quote for these rollups may run now, and counts it if so. A quote that names
   * only one rollup so far is refused if no partner could make it admissible.
   */
  public boolean admitsQuote(Set<ChainId> chains, CallerName caller) {
    var overload = current();
    var now = clock.instant();
    return chains.size() == 1
        ? !overload.isEveryPairFull(chains.iterator().next(), it -> !quotes.allows(it, caller, now))
        : overload.backlogOf(chains).map(it -> quotes.tryAcquire(it, caller, now)).orElse(true);
  }

  /** Returns which rollups are overloaded, or none if the queue leader's report is stale. */
  private Overload current() {
    if (!election.isLeader()) {
      exchangeIfDue(
          () -> rows.shared().doOnNext(it -> newest = JSON.readValue(it, Overload.class)));
    }
    var known = newest;
    return isWithin(LIFETIME, known.at()) ? known : Overload.NONE;
  }

  /**
   * Updates the list of overloaded rollups. A non-empty list is also written to Postgres
   * periodically, for the other replicas.
   */
  void publish(Overload overload) {
    newest = overload;
    if (!overload.backlogs().isEmpty()) {
      exchangeIfDue(() -> rows.share(JSON.writeValueAsString(overload)));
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
