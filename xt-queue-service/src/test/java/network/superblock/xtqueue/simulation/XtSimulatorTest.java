package network.superblock.xtqueue.simulation;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.superblock.api.ApiLimits;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class XtSimulatorTest {

  private static final Duration LIMIT = Duration.ofSeconds(2);

  @SuppressWarnings("NullAway") // No simulation of this test reaches a planning node.
  private final XtSimulator simulator =
      new XtSimulator(null, null, Optional.of(new XtSimulator.Timeouts(LIMIT, LIMIT, LIMIT)));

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
  void aSimulationWithoutAnEndIsStopped() {
    var stopped = new CompletableFuture<Boolean>();
    var endless = Mono.never().doOnCancel(() -> stopped.complete(true));

    assertThatExceptionOfType(SimulationException.class)
        .isThrownBy(() -> simulator.forUser("user", _ -> endless).block(TIMEOUT))
        .satisfies(e -> assertThat(e.kind()).isEqualTo(SimulationException.Kind.TOO_SLOW));
    assertThat(stopped).succeedsWithin(TIMEOUT);
  }
}
