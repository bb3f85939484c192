package network.superblock.relayer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.postgres.OrderRepository;
import network.superblock.relayer.postgres.OrderRepository.Status;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.ServiceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Follows the stored xTs, tries failed orders again, and watches the keys' ether. */
@Component
final class OrderFollower implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(OrderFollower.class);

  /** A key is free this soon after its commit. No user waits for that. */
  private static final Duration POLL = Duration.ofMillis(500);

  private static final Duration BETWEEN_BALANCES = Duration.ofMinutes(1);

  /** Permit2 still refuses an older order, because its nonce is used. */
  private static final Duration RETENTION = Duration.ofDays(1);

  private static final int AT_A_TIME = 8;

  private final Disposable.Composite loops = Disposables.composite();

  /** A chain has no entry while its readings fail, so that an old balance hides no empty key. */
  private final Map<Long, Double> affordable = new ConcurrentHashMap<>();

  private final RelayerProperties settings;
  private final OrderRelay relay;
  private final OrderRepository orders;
  private final KeyPool keys;
  private final SuperblockClient network;
  private final InstantSource clock;

  OrderFollower(
      RelayerProperties settings,
      OrderRelay relay,
      OrderRepository orders,
      KeyPool keys,
      SuperblockClient network,
      InstantSource clock,
      MeterRegistry meters) {
    this.settings = settings;
    this.relay = relay;
    this.orders = orders;
    this.keys = keys;
    this.network = network;
    this.clock = clock;
    for (var chain : settings.chains()) {
      Gauge.builder(
              "superblock.relayer.affordable.orders",
              () -> affordable.getOrDefault(chain, Double.NaN))
          .description("How many orders at the highest cost the poorest key can pay for")
          .tag("chain", chain.toString())
          .register(meters);
    }
  }

  @Override
  public void start() {
    repeat("following xTs", POLL, this::followXts);
    repeat("relaying orders again", OrderRelay.PAUSE.dividedBy(3), this::retryOrders);
    repeat("deleting old orders", Duration.ofHours(1), () -> orders.prune(ago(RETENTION)));
    for (var chain : settings.chains()) {
      repeat(
          "reading balances on rollup " + chain,
          BETWEEN_BALANCES,
          () -> blocking(() -> readBalances(chain)).doOnError(_ -> affordable.remove(chain)));
    }
  }

  @Override
  public void stop() {
    loops.dispose();
  }

  private Mono<Void> followXts() {
    return Mono.fromCallable(relay::recordCommits)
        .subscribeOn(Schedulers.boundedElastic())
        .flatMapMany(Flux::fromIterable)
        .flatMapDelayError(relay::follow, AT_A_TIME, 1)
        .then();
  }

  private Mono<Void> retryOrders() {
    return orders
        .findTop1000ByStatusAndChangedAtBeforeOrderByChangedAt(
            Status.WAITING, ago(OrderRelay.PAUSE))
        .collectList()
        .flatMapMany(Flux::fromIterable)
        .flatMapDelayError(row -> relay.retry(row.id()), AT_A_TIME, 1)
        .then();
  }

  private void readBalances(long chain) {
    var node = network.rollup(new ChainId(chain));
    var lowest =
        node.balances(keys.addresses()).stream()
            .map(Wei::amount)
            .reduce(BigInteger::min)
            .orElseThrow();
    affordable.put(chain, lowest.divide(settings.maxCost()).doubleValue());
  }

  /**
   * Runs the work again and again, with a pause in between. After a failure it runs again within
   * seconds, however long its usual pause is.
   */
  private void repeat(String what, Duration pause, Supplier<Mono<?>> work) {
    var outage = new OutageLog(log, what + " works again");
    var afterFailure = pause.compareTo(OrderRelay.PAUSE) < 0 ? pause : OrderRelay.PAUSE;
    loops.add(
        Mono.defer(work)
            .then(Mono.fromRunnable(outage::worked))
            .thenReturn(pause)
            .doOnError(failure -> outage.failed(what + " fails: " + Failures.describe(failure)))
            .onErrorReturn(afterFailure)
            .flatMap(Mono::delay)
            .repeat()
            .subscribe());
  }

  private Instant ago(Duration time) {
    return clock.instant().minus(time);
  }

  private static Mono<Void> blocking(Runnable work) {
    return Mono.<Void>fromRunnable(work).subscribeOn(Schedulers.boundedElastic());
  }
}
