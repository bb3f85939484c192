package network.superblock.xtqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import network.superblock.api.ApiLimits;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

@Timeout(60)
class XtSimulatorTest {

  private static final Duration LIMIT = Duration.ofSeconds(2);

  private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
  private final Disposable.Composite quotes = Disposables.composite();
  private final Semaphore started = new Semaphore(0);

  @SuppressWarnings("NullAway") // No simulation of this test reaches a planning node.
  private final XtSimulator simulator =
      new XtSimulator(
          null, null, null, Optional.of(new XtSimulator.Timeouts(LIMIT, LIMIT, LIMIT)), clock);

  @AfterEach
  void hangUp() {
    quotes.dispose();
  }

  @Test
  void aUserWhoGetsNoPermitInTimeIsToldToComeBack() {
    for (var permit = 0; permit < ApiLimits.SIMULATIONS_PER_CALLER; permit++) {
      startEndless("user");
    }
    var late = quote("user");

    clock.advanceTimeBy(LIMIT.minusMillis(1));
    assertThat(late).isNotDone();
    clock.advanceTimeBy(Duration.ofMillis(1));
    assertFails(late, Kind.BACKLOG_TOO_LONG);
  }

  @Test
  void slowSimulationsKeepNobodyElseFromAQuote() {
    startEndless("slow 1");
    startEndless("slow 2");

    assertThat(quote("another address").join()).isEqualTo("ran");
  }

  @Test
  void aUserWhoHasAQuoteDoesNotWaitBehindNewOnes() {
    for (var permit = 0; permit < ApiLimits.SIMULATIONS_PER_CALLER; permit++) {
      startEndless("user");
    }

    assertThat(quote("user")).isNotDone();
    assertThat(simulator.forQuotedUser("user", _ -> Mono.just("ran")).block()).isEqualTo("ran");
  }

  @Test
  void aSimulationWithoutAnEndIsStopped() {
    var stopped = new CompletableFuture<Boolean>();
    var endless = endless().doOnCancel(() -> stopped.complete(true));
    var simulation = simulator.forUser("user", _ -> endless).toFuture();
    started.acquireUninterruptibly();

    clock.advanceTimeBy(LIMIT.multipliedBy(ApiLimits.USER_TIME_FACTOR));

    assertFails(simulation, Kind.TOO_SLOW);
    assertThat(stopped.join()).isTrue();
  }

  private void startEndless(String caller) {
    quotes.add(simulator.forUser(caller, _ -> endless()).onErrorComplete().subscribe());
    started.acquireUninterruptibly();
  }

  private Mono<String> endless() {
    return Mono.<String>never().doOnSubscribe(_ -> started.release());
  }

  private CompletableFuture<String> quote(String caller) {
    return simulator.forUser(caller, _ -> Mono.just("ran")).toFuture();
  }

  private static void assertFails(CompletableFuture<String> simulation, Kind kind) {
    assertThatThrownBy(simulation::join)
        .cause()
        .isInstanceOfSatisfying(
            SimulationException.class, e -> assertThat(e.kind()).isEqualTo(kind));
  }
}
