package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.domain.RelayEvent;
import network.superblock.relayer.domain.RelayLifecycle;
import network.superblock.relayer.domain.RelayLifecycle.Effect;
import network.superblock.relayer.domain.RelayLifecycle.Step;
import network.superblock.relayer.domain.SponsorSpending;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Polls the queue and the rollups for the open relays, and runs the steps that follow. It also
 * monitors the balances of the relayer's keys, and runs the loops for on-chain orders.
 */
@Component
final class RelayFollower implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(RelayFollower.class);
  private static final Duration POLL = Duration.ofMillis(500);

  /** How often a rollup is asked for a new block, which may open orders. */
  private static final Duration BLOCK_POLL = Duration.ofMillis(250);

  private static final Duration BALANCE_INTERVAL = Duration.ofSeconds(5);

  /** How often the outbox is reloaded, to find what a process that this one replaced has stored. */
  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(15);

  /** Each effect on each rollup has its own share, so that a hung rollup delays nothing else. */
  private final FairCalls steps = new FairCalls("relays", 256, 8, ChronoUnit.FOREVER.getDuration());

  private final Set<Hash32> scheduled = ConcurrentHashMap.newKeySet();
  private final OutageLog stepFailures = new OutageLog(log, "relaying works again");
  private final Disposable.Composite loops = Disposables.composite();

  private final RelayerProperties settings;
  private final Outbox outbox;
  private final RelayRepository table;
  private final OrderRelay orders;
  private final SponsoredTxRelay sponsoredTxs;
  private final RollupNodes nodes;
  private final KeyFunds funds;
  private final Deployments deployments;
  private final OrderScanner scanner;
  private final OrderFiller filler;
  private final OrderRefunder refunder;
  private final InstantSource clock;

  RelayFollower(
      RelayerProperties settings,
      Outbox outbox,
      RelayRepository table,
      OrderRelay orders,
      SponsoredTxRelay sponsoredTxs,
      RollupNodes nodes,
      KeyFunds funds,
      Deployments deployments,
      OrderScanner scanner,
      OrderFiller filler,
      OrderRefunder refunder,
      InstantSource clock) {
    this.settings = settings;
    this.outbox = outbox;
    this.table = table;
    this.orders = orders;
    this.sponsoredTxs = sponsoredTxs;
    this.nodes = nodes;
    this.funds = funds;
    this.deployments = deployments;
    this.scanner = scanner;
    this.filler = filler;
    this.refunder = refunder;
    this.clock = clock;
  }

  @Override
  public void start() {
    // The relayer refuses requests until it has read its outbox, so it must not be ready earlier.
    try {
      outbox.reload();
    } catch (RuntimeException e) {
      throw new UnavailableException("the outbox cannot be read", e);
    }
    repeat("reading the outbox", RELOAD_INTERVAL, outbox::reload);
    repeat("following xTs", POLL, () -> followXts().subscribe());
    repeat("deleting old requests", Duration.ofMinutes(10), this::prune);
    for (var id : settings.chains()) {
      var chain = new ChainId(id);
      repeat("retrying requests on rollup " + id, POLL, () -> followWaiting(chain).subscribe());
      repeat("reading balances on rollup " + id, BALANCE_INTERVAL, () -> funds.read(chain));
      repeat("finding contracts on rollup " + id, BALANCE_INTERVAL, () -> deployments.read(chain));
      repeat("finding orders on rollup " + id, BLOCK_POLL, () -> findOrders(chain));
      repeat("filling orders on rollup " + id, POLL, () -> filler.fillDue(chain).subscribe());
      repeat("refunding orders on rollup " + id, POLL, () -> refunder.refundDue(chain));
    }
  }

  @Override
  public void stop() {
    loops.dispose();
  }

  /** Fetches the statuses of all open xTs, which blocks, and returns the steps that follow. */
  Mono<Void> followXts() {
    if (!outbox.isCurrent()) {
      outbox.reload();
    }
    var relays = idle().filter(relay -> relay.xt().isPresent()).toList();
    return advance(relays, outbox.poll(relays));
  }

  /** Fetches the nonces that a rollup's waiting transactions need, and returns the due retries. */
  Mono<Void> followWaiting(ChainId chain) {
    var relays =
        idle().filter(it -> it.xt().isEmpty() && it.request().chain().equals(chain)).toList();
    var senders = relays.stream().filter(Relay::isSponsored).map(it -> it.request().account());
    var next = nodes.minedNonces(chain, senders.distinct().toList());
    return advance(
        relays,
        relay ->
            relay.isSponsored()
                ? new RelayEvent.NonceRead(requireNonNull(next.get(relay.request().account())))
                : new RelayEvent.Polled());
  }

  private void findOrders(ChainId chain) {
    if (scanner.scan(chain)) {
      filler.fillDue(chain).subscribe();
    }
  }

  /** Lists the open relays on which no thread is working. */
  private Stream<Relay> idle() {
    return outbox
        .open()
        .filter(it -> outbox.isCurrent() && !scheduled.contains(it.id()))
        .filter(it -> !outbox.lockOf(it.request()).isLocked());
  }

  private Mono<Void> advance(List<Relay> relays, Function<Relay, RelayEvent> eventOf) {
    return Mono.when(relays.stream().map(it -> schedule(it, eventOf.apply(it))).toList());
  }

  private Mono<?> schedule(Relay relay, RelayEvent event) {
    var step = RelayLifecycle.on(relay, event, clock.instant());
    if (step.equals(new Step(relay, Effect.NONE)) || !scheduled.add(relay.id())) {
      return Mono.empty();
    }
    return steps
        .run(relay.request().chain() + " " + step.effect(), () -> run(relay, event))
        .doOnNext(_ -> stepFailures.worked())
        .doOnError(failure -> stepFailures.failed("relaying fails: " + Failures.describe(failure)))
        .onErrorComplete()
        .doOnTerminate(() -> scheduled.remove(relay.id()));
  }

  /** Runs a step, unless a user's request has changed the relay since the poll. */
  private boolean run(Relay relay, RelayEvent event) {
    var lock = outbox.lockOf(relay.request());
    lock.lock();
    try {
      if (!outbox.open(relay.id()).equals(Optional.of(relay))) {
        return false;
      }
      if (relay.isSponsored()) {
        sponsoredTxs.advance(relay, event);
      } else {
        var _ = orders.advance(relay, event);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void prune() {
    var before = clock.instant().minus(RelayRepository.RETENTION);
    Mono.defer(() -> table.prune(before)).repeat().takeUntil(count -> count == 0).blockLast();
    table.forgetCallers(clock.instant().minus(SponsorSpending.PERIOD)).block();
    scanner.prune(before);
  }

  /** Runs a blocking task periodically. A failed run is retried within seconds. */
  private void repeat(String what, Duration pause, Runnable work) {
    var outage = new OutageLog(log, what + " works again");
    var afterFailure = Collections.min(List.of(pause, RelayLifecycle.RETRY_DELAY));
    loops.add(
        Mono.fromRunnable(work)
            .subscribeOn(Schedulers.boundedElastic())
            .then(Mono.fromRunnable(outage::worked))
            .thenReturn(pause)
            .doOnError(failure -> outage.failed(what + " fails: " + Failures.describe(failure)))
            .onErrorReturn(afterFailure)
            .flatMap(Mono::delay)
            .repeat()
            .subscribe());
  }
}
