package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import network.superblock.service.clock.WallClock;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On geth and in real time, an outage of Kafka during an open vote delays no block. */
@Tag("acceptance")
@Timeout(300)
class RealTimeOutageTest {

  private static final Duration BLOCK_TIME = Duration.ofSeconds(1);
  private static final Duration OUTAGE = Duration.ofSeconds(5);

  private final WallClock clock = new WallClock();

  @Test
  void fallsNoBlockBehindAndRaisesAnAlert() throws InterruptedException {
    try (var rollup = TestRollup.onGeth(71_015);
        var network = TestNetwork.startWithOwnBroker().inRealTime(ScriptedPublisher.longSlots());
        var sequencer = RunningSequencer.start(network, rollup)) {
      var publisher = ScriptedPublisher.start(network);
      publisher.open(rollup);
      sequencer.awaitInStep();
      var xt = PingPongXts.next(rollup);
      var vote = publisher.startAndAwaitVote(xt, rollup);

      var stopped = CompletableFuture.runAsync(network::stopBroker);
      try {
        assertOnTimeUntil(stopped::isDone, rollup);
        var end = clock.instant().plus(OUTAGE);
        assertOnTimeUntil(() -> clock.instant().isAfter(end), rollup);
        RecordedMetrics.assertRaises("BlocksKeptBack", sequencer.base());
      } finally {
        stopped.join();
        network.startBroker();
      }

      publisher.commit(xt, vote);
      assertThat(publisher.blockWith(rollup, vote.instance()).hash())
          .isEqualTo(ScriptedPublisher.candidateOf(vote));
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  /** A rollup is a whole block behind when two blocks after its head are due. */
  private void assertOnTimeUntil(BooleanSupplier isOver, TestRollup rollup)
      throws InterruptedException {
    while (!isOver.getAsBoolean()) {
      var now = clock.instant();
      assertThat(rollup.client().head().timestamp()).isAfter(now.minus(BLOCK_TIME.multipliedBy(2)));
      // The outage must last a fixed time, and the head is sampled meanwhile.
      Thread.sleep(100);
    }
  }
}
