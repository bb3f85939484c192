package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import network.superblock.messages.Topic;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.service.clock.ManualClock;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One replica's clock is two seconds ahead, the other's two seconds behind. */
@Timeout(300)
@Tag("acceptance")
class WrongClocksIT {

  private static final Duration WRONG = Duration.ofSeconds(2);

  @Test
  void replicasThatDisagreeAboutTheTimeContradictEachOtherNeverAndSaySo() {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var ahead = start(network, "one", WRONG).elect();
      participants.buildSuperblock(ahead);
      var behind = start(network, "two", WRONG.negated());
      participants.buildSuperblock(ahead);
      await().atMost(TIMEOUT).until(() -> aheadOf(behind, "slot-service/one") == 4_000);

      ahead.stop();
      behind.elect();
      participants.buildSuperblock(behind);
      participants.buildSuperblock(behind);
      assertThat(participants.all(LeaderClaim.class).getLast().leader()).isEqualTo("two");
      // Now it reads what others write, whose clocks are right.
      assertThat(aheadOf(behind, "sequencer/77777")).isEqualTo(2_000);
      participants.assertThatNothingContradicts();
    }
  }

  @Test
  void aClockThatIsBehindRaisesTheAlert() {
    assumeTrue(RecordedMetrics.HAS_PROMTOOL, "needs promtool: install Prometheus");
    try (var network = TestNetwork.start()) {
      var term = new Term(1);
      network.send(Replica.sender("one"), Topic.SLOT, term, new LeaderClaim(term, "one"));
      var behind = start(network, "two", WRONG.negated());
      RecordedMetrics.assertRaises("ClocksDisagree", behind.http.base());
    }
  }

  /** Starts a replica whose clock moves with the network's. */
  private static Replica start(TestNetwork network, String name, Duration offset) {
    var right = network.clock();
    var wrong = new ManualClock(right.instant().plus(offset));
    right.onMove(() -> wrong.set(right.instant().plus(offset)));
    return new Replica(network, Replica.prepare(network, name).withClock(wrong));
  }

  /** By how many milliseconds, as the replica measures it. */
  private static double aheadOf(Replica replica, String sender) {
    var timer =
        replica
            .context
            .getBean(MeterRegistry.class)
            .find("superblock.clock.ahead")
            .tag("sender", sender)
            .timer();
    return timer == null ? 0 : timer.max(TimeUnit.MILLISECONDS);
  }
}
