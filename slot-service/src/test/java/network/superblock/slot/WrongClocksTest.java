package network.superblock.slot;

import static network.superblock.slot.Participants.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

/** One replica's clock is two seconds ahead, the other's behind: two thirds of a slot here. */
@Timeout(180)
class WrongClocksTest {

  private static final Duration WRONG = Duration.ofSeconds(2);

  @Test
  void replicasThatDisagreeAboutTheTimeContradictEachOtherNeverAndSaySo() {
    try (var network = new TestNetwork(Instant.now());
        var participants = new Participants(network)) {
      network.publisher("one", WRONG);
      participants.awaitBuilt(2);
      var behind = network.publisher("two", WRONG.negated());
      await().atMost(LONG).until(() -> aheadOf(behind, "slot-service/one") > 3_500);
      var port = behind.getEnvironment().getRequiredProperty("local.server.port");
      RecordedMetrics.assertRaises("ClocksDisagree", RunningService.on(port).base());

      network.stopPublisher("one");
      participants.awaitBuilt(2);
      assertThat(participants.all(LeaderClaim.class).getLast().leader()).isEqualTo("two");
      // Now it reads what others write, whose clocks are right.
      await()
          .atMost(LONG)
          .untilAsserted(
              () -> assertThat(aheadOf(behind, "sequencer/77777")).isBetween(1_000.0, 2_500.0));
      participants.assertThatNothingContradicts();
    }
  }

  /** By how many milliseconds, as the replica measures it. */
  private static double aheadOf(ConfigurableApplicationContext replica, String sender) {
    var timer =
        replica
            .getBean(MeterRegistry.class)
            .find("superblock.clock.ahead")
            .tag("sender", sender)
            .timer();
    return timer == null ? 0 : timer.max(TimeUnit.MILLISECONDS);
  }
}
