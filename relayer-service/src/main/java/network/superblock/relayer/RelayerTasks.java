package network.superblock.relayer;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.terms.Budget;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.onchain.OrderScanner;
import network.superblock.relayer.orders.Deployments;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.xts.QueueClient;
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

/** Follows the queue's events, and runs the relayer's periodic reads. */
@Component
final class RelayerTasks implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(RelayerTasks.class);
  private static final Duration BALANCE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(15);

  /** How long a queue keeps its xTs if it does not say so. */
  private static final Duration DEFAULT_RETENTION = Duration.ofDays(7);

  /** An order ends when its xT commits, but the xT ends only when it is final on L1. */
  private static final Duration TIME_TO_FINALITY = Duration.ofDays(1);

  private final Disposable.Composite loops = Disposables.composite();
  private final Terms terms;
  private final RelayerLoop loop;
  private final RelayView view;
  private final RelayerStore store;
  private final QueueClient queue;
  private final SigningKeys keys;
  private final Deployments deployments;
  private final OrderScanner scanner;
  private final InstantSource clock;

  RelayerTasks(
      Terms terms,
      RelayerLoop loop,
      RelayView view,
      RelayerStore store,
      QueueClient queue,
      SigningKeys keys,
      Deployments deployments,
      OrderScanner scanner,
      InstantSource clock) {
    this.terms = terms;
    this.loop = loop;
    this.view = view;
    this.store = store;
    this.queue = queue;
    this.keys = keys;
    this.deployments = deployments;
    this.scanner = scanner;
    this.clock = clock;
  }

  @Override
  public void start() {
    // The relayer refuses requests until it has read its store, so it must not be ready earlier.
    loop.tick();
    if (!loop.isRunning()) {
      throw new UnavailableException("the stored requests cannot be read");
    }
    loops.add(
        queue
            .events()
            .filter(it -> it.status().wasCommitted() || it.status().hasEnded())
            .filter(it -> view.find(it.xt()).isPresent())
            .subscribe(loop::tell));
    repeat("starting what is due", Relayer.TICK, loop::tick);
    repeat("comparing the stored requests", COMPARE_INTERVAL, loop::compareWithStore);
    repeat("deleting old requests", Duration.ofMinutes(10), this::prune);
    for (var chain : terms.chains()) {
      repeat("reading balances on rollup " + chain, BALANCE_INTERVAL, () -> readBalances(chain));
      repeat(
          "finding contracts on rollup " + chain, BALANCE_INTERVAL, () -> deployments.read(chain));
      repeat("finding orders on rollup " + chain, () -> scanner.scanAndPause(chain));
    }
  }

  @Override
  public void stop() {
    loops.dispose();
  }

  private void readBalances(ChainId chain) {
    try {
      var _ = keys.read(chain);
    } finally {
      loop.tell(new RelayInput.BalancesRead(keys.balances()));
    }
  }

  /** Deletes the requests whose xTs the queue has deleted. */
  private void prune() {
    store.forgetPayers(clock.instant().minus(Budget.PERIOD));
    queue
        .admission()
        .map(it ->
            Optional.ofNullable(it.retentionSeconds())
                .map(Duration::ofSeconds)
                .orElse(DEFAULT_RETENTION))
        .ifPresent(it -> store.prune(clock.instant().minus(it).minus(TIME_TO_FINALITY)));
  }

  private void repeat(String what, Duration pause, Runnable work) {
    repeat(
        what,
        () -> {
          work.run();
          return Mono.delay(pause);
        });
  }

  /** Runs a blocking task again after each pause that it returns, or soon after it has failed. */
  private void repeat(String what, Callable<Mono<?>> work) {
    var outage = new OutageLog(log, what + " works again");
    loops.add(
        Mono.fromCallable(work)
            .subscribeOn(Schedulers.boundedElastic())
            .doOnNext(_ -> outage.worked())
            .doOnError(failure -> outage.failed(what + " fails: " + Failures.describe(failure)))
            .onErrorReturn(Mono.delay(RelayLifecycle.RETRY_DELAY))
            .flatMap(pause -> pause.then())
            .repeat()
            .subscribe());
  }
}
