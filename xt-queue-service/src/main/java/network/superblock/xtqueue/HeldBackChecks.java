package network.superblock.xtqueue;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.xtqueue.postgres.HeldBackXt;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.simulation.AccountReader;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Rechecks xTs that wait for an earlier nonce, using fresh nonces from the sequencers. Runs off the
 * leader's thread, so a slow sequencer delays no offer. See docs/policy/order.md, "Nonces".
 */
@Component
final class HeldBackChecks {

  /** How many nonce-blocked xTs are rechecked at once, which bounds the load that they cause. */
  private static final int PER_ROUND = 128;

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final OutageLog outage =
      new OutageLog(
          LoggerFactory.getLogger(HeldBackChecks.class), "held-back xTs are checked again");
  private final QueueStore store;
  private final AccountReader accounts;
  private final InstantSource clock;

  HeldBackChecks(QueueStore store, AccountReader accounts, InstantSource clock) {
    this.store = store;
    this.accounts = accounts;
    this.clock = clock;
  }

  /** Pauses, then rechecks one batch of nonce-blocked xTs that are due. Never fails. */
  Mono<Void> round() {
    return Mono.delay(PAUSE)
        .flatMap(_ -> store.heldBack(clock.instant(), PER_ROUND))
        .filter(xts -> !xts.isEmpty())
        .flatMap(this::check)
        .doOnSuccess(_ -> outage.worked())
        .doOnError(e -> outage.failed("cannot check held-back xTs: " + Failures.describe(e)))
        .onErrorComplete();
  }

  private Mono<Void> check(List<HeldBackXt> xts) {
    return Flux.fromIterable(xts)
        .flatMap(xt -> accounts.read(xt.nonces()).onErrorReturn(AccountStates.UNKNOWN), PER_ROUND)
        .collectList()
        .flatMap(states -> store.check(xts, AccountStates.of(states), clock.instant()));
  }
}
