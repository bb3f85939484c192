package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.RecordedMetrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nothing outside the rollup holds its blocks back. */
@Timeout(300)
class OutageTest {

  private static final Duration LONG = Duration.ofSeconds(90);

  private final TestNetwork network = TestNetwork.shared();
  private final ScriptedPublisher publisher = network.publisher();

  /** Where Kafka runs in a container, its name is unknown while it is away. */
  @Test
  void makesBlocksWhereNobodyKnowsKafka() {
    var nowhere = Map.of("spring.kafka.bootstrap-servers", "kafka.invalid:9092");
    try (var rollup = TestRollup.onAnvil(71_011);
        var sequencer = network.sequencer(rollup, nowhere).awaitReady()) {
      awaitLocalBlocks(rollup, sequencer);
    }
  }

  @Test
  void sendsTheBlocksOfAnOutageAfterIt() {
    try (var rollup = TestRollup.onAnvil(71_012)) {
      network.stopKafka();
      RunningSequencer sequencer;
      try {
        sequencer = network.sequencer(rollup).awaitReady();
        awaitLocalBlocks(rollup, sequencer);
      } finally {
        network.startKafka();
      }
      try (sequencer) {
        publisher.open(rollup);
        sequencer.awaitInStep();
        publisher.assertLogAndChainAgree(rollup);
      }
    }
  }

  /** The blocks that came meanwhile are sent, and the rollup votes again. */
  @Test
  void votesAgainWhenTheOutageHasCostItsVote() {
    try (var rollup = TestRollup.onAnvil(71_013);
        var sequencer = network.sequencer(rollup)) {
      var xt = PingPongXts.next(rollup);
      var vote = voteBeforeAnOutage(xt, rollup, sequencer);

      var withdrawal = publisher.withdrawal(vote.instance());
      publisher.release(withdrawal);
      var again = publisher.vote(vote.instance(), withdrawal.number().next());
      publisher.commit(xt, again);

      publisher.blockWith(rollup, vote.instance());
      assertThat(sequencer.report().path("alarms").toString()).doesNotContain("BlocksReplaced");
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  /** The candidate block takes the place of the blocks that came meanwhile. */
  @Test
  void keepsAnXtThatWasDecidedAllTheSame() {
    try (var rollup = TestRollup.onAnvil(71_014);
        var sequencer = network.sequencer(rollup)) {
      var xt = PingPongXts.next(rollup);
      var vote = voteBeforeAnOutage(xt, rollup, sequencer);

      publisher.commit(xt, vote);

      assertThat(publisher.blockWith(rollup, vote.instance()).hash())
          .isEqualTo(ScriptedPublisher.candidateOf(vote));
      assertThat(sequencer.report().path("alarms").toString()).contains("BlocksReplaced");
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  /**
   * Kafka goes when the rollup has voted, and comes back when it has made blocks without the xT.
   */
  private Vote voteBeforeAnOutage(XtRequest xt, TestRollup rollup, RunningSequencer sequencer) {
    publisher.open(rollup);
    sequencer.awaitInStep();
    var vote = publisher.run(xt, rollup);
    network.stopKafka();
    try {
      awaitLocalBlocks(rollup, sequencer);
      assertThat(sequencer.report().path("blocksKeptBack").asLong()).isPositive();
      RecordedMetrics.assertRaises("BlocksKeptBack", sequencer.base());
    } finally {
      network.startKafka();
    }
    return vote;
  }

  /** Waits for a local transaction in a block, and for two blocks after it. */
  private static void awaitLocalBlocks(TestRollup rollup, RunningSequencer sequencer) {
    var local = sequencer.send(rollup.pay(TestRollup.BOB, TestRollup.BOB.address()));
    await().atMost(LONG).until(() -> SequencerServiceTest.isMined(sequencer, local));
    var height = rollup.height();
    await().atMost(LONG).until(() -> rollup.height() >= height + 2);
  }
}
