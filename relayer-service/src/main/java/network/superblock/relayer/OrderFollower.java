package network.superblock.relayer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.postgres.OrderRepository;
import network.superblock.relayer.postgres.OrderRepository.Status;
import network.superblock.relayer.postgres.SponsoredTxRepository;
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

/**
 * Polls stored xTs, retries failed orders and sponsored transactions, and monitors key balances.
 */
@Component
final class OrderFollower implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(OrderFollower.class);

  private static final Duration POLL = Duration.ofMillis(500);

  private static final Duration BALANCE_INTERVAL = Duration.ofSeconds(5);

  /** How long finished orders are stored. Permit2's nonces prevent replays after that. */
  private static final Duration RETENTION = Duration.ofDays(1);

  private static final int CONCURRENCY = 8;

  private final Disposable.Composite loops = Disposables.composite();

  private final RelayerProperties settings;
  private final OrderRelay relay;
  private final OrderRepository orders;
  private final SponsoredTxRelay sponsoredTxRelay;
  private final SponsoredTxRepository sponsoredTxs;
  private final KeyFunds funds;
  private final InstantSource clock;

  OrderFollower(
      RelayerProperties settings,
      OrderRelay relay,
      OrderRepository orders,
      SponsoredTxRelay sponsoredTxRelay,
      SponsoredTxRepository sponsoredTxs,
      KeyFunds funds,
      InstantSource clock) {
    this.settings = settings;
    this.relay = relay;
    this.orders = orders;
    this.sponsoredTxRelay = sponsoredTxRelay;
    this.sponsoredTxs = sponsoredTxs;
    this.funds = funds;
    this.clock = clock;
  }

  @Override
  public void start() {
    repeat("following xTs", POLL, this::followXts);
    repeat("relaying orders again", OrderRelay.RETRY_DELAY.dividedBy(3), this::retryOrders);
    repeat("deleting old orders", Duration.ofHours(1), () -> orders.prune(ago(RETENTION)));

    repeat(
        "deleting old sponsored transactions",
        Duration.ofHours(1),
        () -> sponsoredTxs.prune(ago(RETENTION), clock.instant()));
    for (var chain : settings.chains()) {
      repeat(
          "following sponsored transactions on rollup " + chain,
          POLL,
          () -> followSponsoredTxs(new ChainId(chain)));
      repeat(
          "reading balances on rollup " + chain,
          BALANCE_INTERVAL,
          () -> blocking(() -> funds.read(new ChainId(chain))));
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
        .flatMapDelayError(relay::follow, CONCURRENCY, 1)
        .then();
  }

  private Mono<Void> followSponsoredTxs(ChainId chain) {
    return sponsoredTxs
        .takeDue(chain, clock.instant())
        .collectList()
        .flatMapMany(Flux::fromIterable)
        .flatMapDelayError(it -> blocking(() -> sponsoredTxRelay.follow(it)), CONCURRENCY, 1)
        .then();
  }

  private Mono<Void> retryOrders() {
    return orders
        .findTop1000ByStatusAndChangedAtBeforeOrderByChangedAt(
            Status.WAITING, ago(OrderRelay.RETRY_DELAY))
        .filter(row -> OrderRelay.isDue(row, clock.instant()))
        .collectList()
        .flatMapMany(Flux::fromIterable)
        .flatMapDelayError(row -> relay.retry(row.id()), CONCURRENCY, 1)
        .then();
  }

  /** Runs a task periodically. A failed run is retried within seconds, whatever the interval. */
  private void repeat(String what, Duration pause, Supplier<Mono<?>> work) {
    var outage = new OutageLog(log, what + " works again");
    var afterFailure = pause.compareTo(OrderRelay.RETRY_DELAY) < 0 ? pause : OrderRelay.RETRY_DELAY;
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
