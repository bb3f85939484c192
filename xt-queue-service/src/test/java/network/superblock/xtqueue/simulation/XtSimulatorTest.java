package network.superblock.xtqueue.simulation;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.api.ApiLimits;
import org.junit.jupiter.api.Test;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

class XtSimulatorTest {

  private static final Duration LIMIT = Duration.ofSeconds(2);

  private boolean isOverloaded;

  @SuppressWarnings("NullAway") // No simulation of this test reaches a planning node.
  private final XtSimulator simulator =
      new XtSimulator(
          null,
          null,
          Optional.of(new XtSimulator.Timeouts(LIMIT, LIMIT, LIMIT)),
          () -> isOverloaded);

  @Test
  void aUserWhoGetsNoPermitInTimeIsToldToComeBack() {
    var end = new CompletableFuture<Mono<String>>();
    try {
      for (var permit = 0; permit < ApiLimits.SIMULATIONS_PER_CALLER; permit++) {
        simulator.forUser("user", _ -> end.join()).onErrorComplete().subscribe();
      }

      assertThatExceptionOfType(SimulationException.class)
          .isThrownBy(() -> simulator.forUser("user", _ -> Mono.just("ran")).block(TIMEOUT))
          .satisfies(
              e -> assertThat(e.kind()).isEqualTo(SimulationException.Kind.BACKLOG_TOO_LONG));
    } finally {
      end.complete(Mono.empty());
    }
  }

  @Test
  void slowSimulationsKeepNobodyElseFromAQuoteInAnOverload() {
    isOverloaded = true;
    var end = new CompletableFuture<Mono<String>>();
    try {
      // Each of these callers takes a permit of the pacer, if there is one for each core.
      var cores = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 6);
      for (var user = 0; user < cores; user++) {
        simulator.forUser("slow " + user, _ -> end.join()).onErrorComplete().subscribe();
      }

      for (var caller : List.of("key shop", "another address")) {
        assertThat(simulator.forUser(caller, _ -> Mono.just("ran")).retry().block(TIMEOUT))
            .isEqualTo("ran");
      }
    } finally {
      end.complete(Mono.empty());
    }
  }

  @Test
  void anOverloadRefusesABurstOfQuotesButNoUserWhoHasOne() {
    isOverloaded = true;
    var users = new AtomicInteger();
    var quotes = Disposables.composite();
    try {
      // A waiting quote soon times out, so new callers keep arriving.
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> {
            var quote = simulator.forUser("user " + users.incrementAndGet(), _ -> Mono.never());
            quotes.add(quote.onErrorComplete().subscribe());
            return simulator.isSaturated(/* isAnonymous= */ true);
          });

      assertThat(simulator.forQuotedUser("late", _ -> Mono.just("ran")).block(TIMEOUT))
          .isEqualTo("ran");
    } finally {
      quotes.dispose();
    }
  }

  @Test
  void aSimulationWithoutAnEndIsStopped() {
    var stopped = new CompletableFuture<Boolean>();
    var endless = Mono.never().doOnCancel(() -> stopped.complete(true));

    assertThatExceptionOfType(SimulationException.class)
        .isThrownBy(() -> simulator.forUser("user", _ -> endless).block(TIMEOUT))
        .satisfies(e -> assertThat(e.kind()).isEqualTo(SimulationException.Kind.TOO_SLOW));
    assertThat(stopped).succeedsWithin(TIMEOUT);
  }
}
