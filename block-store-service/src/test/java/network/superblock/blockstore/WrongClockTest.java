package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static network.superblock.blockstore.TestStore.PARTNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A store whose clock is wrong judges as any other: what a block must hold, the slot topic says.
 */
@Timeout(120)
class WrongClockTest {

  private final TestStore store = TestStore.shared();
  private final TestPublisher publisher = store.publisher;

  @BeforeEach
  void stop() {
    store.stop();
  }

  @AfterEach
  void start() {
    store.start();
  }

  @ParameterizedTest(name = "{0} s")
  @ValueSource(longs = {2, -2})
  void judgesAsAlways(long secondsAhead) {
    try (var replica = store.replica("wrong", Duration.ofSeconds(secondsAhead))) {
      publisher.open();
      var xt = TestRollup.xt("clock " + secondsAhead, A, PARTNER);
      var instance = publisher.start(xt);
      var candidate = A.next().holding(xt).ended().seal();
      store.vote(instance, 1, candidate);
      assertThat(store.verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
      publisher.abort(instance, xt);
      var block = A.moveOn("wrong clock");
      store.submit(block);
      assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);

      // Whoever is behind finds that all others are ahead.
      var ahead = replica.getBean(MeterRegistry.class).find("superblock.clock.ahead");
      // A record that is read late does not show it, so more are written until one does.
      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() -> {
            if (secondsAhead < 0 && ahead.timers().isEmpty()) {
              publisher.open();
            }
            assertThat(ahead.timers().isEmpty()).isEqualTo(secondsAhead > 0);
          });
    }
  }
}
