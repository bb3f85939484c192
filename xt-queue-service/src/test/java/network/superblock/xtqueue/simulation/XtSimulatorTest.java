package network.superblock.xtqueue.simulation;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.api.ApiLimits;
import org.junit.jupiter.api.Test;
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
  void anOverloadLeavesOneSimulationPerCoreAndRoomForUsersWithAQuote() {
    isOverloaded = true;
    var cores = Math.max(2, Runtime.getRuntime().availableProcessors());
    var end = new CompletableFuture<Mono<String>>();
    try {
      for (var user = 0; user < cores; user++) {
        simulator.forUser("user " + user, _ -> end.join()).onErrorComplete().subscribe();
      }

      assertThat(simulator.forQuotedUser("late", _ -> Mono.just("ran")).block(TIMEOUT))
          .isEqualTo("ran");
      assertThatExceptionOfType(SimulationException.class)
          .isThrownBy(() -> simulator.forUser("late", _ -> Mono.just("ran")).block(TIMEOUT));
    } finally {
      end.complete(Mono.empty());
    }
  }

  @Test
  void oneCallerAloneCannotSaturateAnOverloadedSimulator() {
    isOverloaded = true;
    var end = new CompletableFuture<Mono<String>>();
    try {
      for (var quote = 0; quote < 20; quote++) {
        simulator.forUser("greedy", _ -> end.join()).onErrorComplete().subscribe();
      }
      assertThatExceptionOfType(SimulationException.class)
          .isThrownBy(() -> simulator.forUser("greedy", _ -> Mono.just("ran")).block(TIMEOUT));
      assertThat(simulator.isSaturated()).isFalse();

      // A waiting quote soon times out, so new callers keep arriving.
      var users = new AtomicInteger();
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            var user = "user " + users.incrementAndGet();
            simulator.forUser(user, _ -> end.join()).onErrorComplete().subscribe();
            return simulator.isSaturated();
          });
    } finally {
      end.complete(Mono.empty());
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
