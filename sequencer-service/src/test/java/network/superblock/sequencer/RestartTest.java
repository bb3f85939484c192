package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import network.superblock.protocol.message.Vote;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A sequencer that is killed and started again finds in the topics and in its execution client all
 * that it has promised. Each test kills the process that the one before has left.
 */
@Timeout(400)
class RestartTest {

  private static final Duration LONG = Duration.ofSeconds(90);
  private static final TestNetwork NETWORK = TestNetwork.shared();
  private static final ScriptedPublisher PUBLISHER = NETWORK.publisher();

  private static TestRollup rollup;
  private static RunningSequencer sequencer;

  @BeforeAll
  static void start() {
    rollup = TestRollup.onGeth(71_021);
    sequencer = NETWORK.sequencerToKill(rollup).awaitReady();
  }

  @AfterAll
  static void stop() {
    if (sequencer != null) {
      sequencer.close();
    }
    if (rollup != null) {
      rollup.close();
    }
  }

  @BeforeEach
  void openASlot() {
    PUBLISHER.open(rollup);
    sequencer.awaitInStep();
  }

  private static void startAgain() {
    sequencer = NETWORK.sequencerToKill(rollup).awaitReady();
  }

  @Test
  void goesOnWithItsBlocks() {
    sequencer.close();
    startAgain();

    sequencer.awaitInStep();
    PUBLISHER.assertLogAndChainAgree(rollup);
  }

  /**
   * A kill can cost geth its last blocks, which were sent. The test makes sure that it does. One of
   * them holds a payment, so the sequencer cannot just build the same blocks again.
   */
  @Test
  void givesItsClientBackWhatItHasLost() {
    var kept = rollup.height();
    await().atMost(LONG).until(() -> rollup.height() > kept);
    var payment = sequencer.send(rollup.pay(TestRollup.BOB, TestRollup.BOB.address()));
    await().atMost(LONG).until(() -> SequencerServiceTest.isMined(sequencer, payment));
    PUBLISHER.assertLogAndChainAgree(rollup);
    var lost = PUBLISHER.acceptedOf(rollup).getLast().head().ref();

    rollup.process().kill();
    sequencer.close();
    rollup.process().awaitAnswer();
    if (rollup.height() > kept) {
      rollup.client().read("debug_setHead", "0x%x".formatted(kept));
    }
    assertThat(rollup.holds(lost)).as("the client still has %s", lost).isFalse();
    startAgain();
    await().atMost(LONG).until(() -> rollup.holds(lost));

    sequencer.awaitInStep();
    PUBLISHER.assertLogAndChainAgree(rollup);
  }

  /** It does not know what its vote stood for, so it takes it back and votes against the xT. */
  @Test
  void withdrawsAVoteThatNobodyHasAnswered() {
    var xt = PingPongXts.next(rollup);
    var vote = PUBLISHER.run(xt, rollup);
    sequencer.close();
    startAgain();

    var withdrawal = PUBLISHER.withdrawal(vote.instance());
    assertThat(withdrawal.number()).isGreaterThan(vote.number());
    PUBLISHER.release(withdrawal);
    var last = PUBLISHER.vote(vote.instance(), withdrawal.number());
    assertThat(last.ballot()).isInstanceOf(Vote.Ballot.Abort.class);
    PUBLISHER.abort(xt, vote.instance());

    sequencer.awaitInStep();
    PUBLISHER.assertLogAndChainAgree(rollup);
  }

  @Test
  void adoptsTheCandidateBlockOfAnXtThatWasDecidedMeanwhile() {
    var xt = PingPongXts.next(rollup);
    var vote = PUBLISHER.run(xt, rollup);
    sequencer.close();
    PUBLISHER.commit(xt, vote);
    startAgain();

    assertThat(PUBLISHER.blockWith(rollup, vote.instance()).hash())
        .isEqualTo(ScriptedPublisher.candidateOf(vote));
    PUBLISHER.assertLogAndChainAgree(rollup);
  }
}
