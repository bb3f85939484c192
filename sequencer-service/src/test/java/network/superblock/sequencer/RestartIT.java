package network.superblock.sequencer;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A sequencer that is killed and started again finds in the topics and in its execution client all
 * that it has promised. Each test kills the process that the one before has left.
 */
@Timeout(400)
@Tag("acceptance")
class RestartIT {

  @AutoClose private static TestNetwork network;
  private static ScriptedPublisher publisher;
  private static TestRollup rollup;
  private static RunningSequencer sequencer;

  @BeforeAll
  static void start() {
    network = TestNetwork.start().inRealTime(ScriptedPublisher.longSlots());
    publisher = ScriptedPublisher.start(network);
    rollup = network.closing(TestRollup.onGeth(71_021));
    sequencer = SequencerProcess.start(network, rollup).awaitReady();
  }

  @BeforeEach
  void openASlot() {
    publisher.open(rollup);
    sequencer.awaitInSync();
  }

  private static void startAgain() {
    sequencer = SequencerProcess.start(network, rollup).awaitReady();
  }

  @Test
  @Tag("nightly")
  void goesOnWithItsBlocks() {
    sequencer.close();
    startAgain();

    sequencer.awaitInSync();
    publisher.assertLogAndChainAgree(rollup);
  }

  /**
   * A kill can cost geth its last blocks, which were sent. The test makes sure that it does. One of
   * them holds a payment, so the sequencer cannot just build the same blocks again.
   */
  @Test
  @Tag("nightly")
  void givesItsClientBackWhatItHasLost() {
    var kept = rollup.height();
    rollup.awaitBlocks(1);
    var payment = sequencer.send(rollup.pay(TestRollup.BOB, TestRollup.BOB.address()));
    await().atMost(TIMEOUT).until(() -> sequencer.isMined(payment));
    publisher.assertLogAndChainAgree(rollup);
    var lost = publisher.acceptedOf(rollup).getLast().head().ref();

    rollup.process().kill();
    sequencer.close();
    rollup.process().awaitResponse();
    if (rollup.height() > kept) {
      rollup.client().read("debug_setHead", "0x%x".formatted(kept));
    }
    assertThat(rollup.holds(lost)).as("the client still has %s", lost).isFalse();
    startAgain();
    await().atMost(TIMEOUT).until(() -> rollup.holds(lost));

    sequencer.awaitInSync();
    publisher.assertLogAndChainAgree(rollup);
  }

  /** It does not know what its vote stood for, so it takes it back and votes against the xT. */
  @Test
  @Tag("nightly")
  void withdrawsAVoteThatHasNoResponse() {
    var xt = PingPongXts.next(rollup);
    var vote = publisher.startAndAwaitVote(xt, rollup);
    sequencer.close();
    startAgain();

    // The first process may have withdrawn the vote too, under the vote's own number.
    var withdrawal = publisher.withdrawal(vote.instance(), vote.number().next());
    publisher.release(withdrawal);
    assertThat(publisher.vote(vote.instance(), withdrawal.number().next()).ballot())
        .isInstanceOfSatisfying(
            Ballot.Abort.class,
            abort -> assertThat(abort.refusal().cause()).isEqualTo(VoteRefusal.Cause.RECOVERING));
    publisher.abort(xt, vote.instance());

    sequencer.awaitInSync();
    publisher.assertLogAndChainAgree(rollup);
  }

  @Test
  void adoptsTheCandidateBlockOfAnXtThatWasDecidedMeanwhile() {
    var xt = PingPongXts.next(rollup);
    var vote = publisher.startAndAwaitVote(xt, rollup);
    sequencer.close();
    publisher.commit(xt, vote);
    startAgain();

    assertThat(publisher.blockWith(rollup, vote.instance()).hash())
        .isEqualTo(ScriptedPublisher.candidateOf(vote));
    publisher.assertLogAndChainAgree(rollup);
  }
}
