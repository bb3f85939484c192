package network.superblock.sequencer;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.embedded.Port;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A sequencer on a real execution client, beside a real Kafka. */
@Timeout(300)
@Tag("acceptance")
class SequencerServiceIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();

  @Test
  void makesBlocksWithLocalTransactionsAndXts() {
    var publisher = inRealTime();
    try (var rollup = TestRollup.onGeth(71_002);
        var sequencer = RunningSequencer.start(network, rollup)) {
      makesBlocks(publisher, rollup, sequencer);
    }
  }

  private static void makesBlocks(
      ScriptedPublisher publisher, TestRollup rollup, RunningSequencer sequencer) {
    // Nobody has named the rollup yet: its blocks come all the same.
    var local = sequencer.send(rollup.pay(TestRollup.BOB, TestRollup.BOB.address()));
    rollup.awaitBlocks(1);
    await().atMost(TIMEOUT).until(() -> sequencer.isMined(local));
    assertThat(sequencer.report().state()).isEqualTo("WAITING");

    publisher.open(rollup);
    sequencer.awaitInSync();
    var xt = PingPongXts.next(rollup);
    var vote = publisher.startAndAwaitVote(xt, rollup);
    publisher.commit(xt, vote, () -> awaitOutstanding(sequencer, List.of(xt.id())));

    rollup.awaitBlocks(1);
    var block = publisher.blockWith(rollup, vote.instance());
    awaitOutstanding(sequencer, List.of());
    assertThat(block.hash()).isEqualTo(ScriptedPublisher.candidateOf(vote));
    publisher.assertLogAndChainAgree(rollup);
    assertThat(publisher.acceptedOf(rollup))
        .as("a block each second")
        .allSatisfy(each ->
            assertThat(timestampOf(rollup, each.head().number().value()))
                .isEqualTo(timestampOf(rollup, each.head().number().value() - 1).plusSeconds(1)));
    assertThat(sequencer.alarms()).isEmpty();
  }

  @Test
  void votesOnlyForThePlanThatTheReceiptsShow() {
    var publisher = ScriptedPublisher.start(network);
    try (var rollup = TestRollup.onAnvil(71_005, network.clock());
        var sequencer = RunningSequencer.start(network, rollup)) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var xt = PingPongXts.next(rollup);
      var ping = PingPongXts.planOf(xt, rollup).getFirst();
      var pong = PingPongXts.pongTo(xt, rollup);
      var otherPing = new MailboxMessage(ping.header(), Bytes.EMPTY);

      var withoutPong = refusalOf(publisher, xt, List.of(ping));
      var withOtherPing = refusalOf(publisher, xt, List.of(otherPing, pong));

      assertThat(withoutPong.cause()).isEqualTo(VoteRefusal.Cause.MESSAGE_MISSING);
      assertThat(withoutPong.missingMessage()).contains(pong.header());
      assertThat(withOtherPing.cause()).isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
      assertThat(publisher.startAndAwaitVote(xt, rollup).ballot())
          .isInstanceOf(Ballot.Commit.class);
      assertThat(sequencer.alarms()).isEmpty();
    }
  }

  private static VoteRefusal refusalOf(
      ScriptedPublisher publisher, XtRequest xt, List<MailboxMessage> plan) {
    var vote = publisher.vote(publisher.start(xt, plan), VoteNumber.NONE.next());
    publisher.abort(xt, vote.instance());
    assertThat(vote.ballot()).isInstanceOf(Ballot.Abort.class);
    return ((Ballot.Abort) vote.ballot()).refusal();
  }

  @Test
  void keepsALegOutOfItsBlocksWhileTheXtRuns() {
    var publisher = inRealTime();
    try (var rollup = TestRollup.onGeth(71_003);
        var sequencer = RunningSequencer.start(network, rollup)) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var xt = PingPongXts.next(rollup);
      var instance = publisher.start(xt, PingPongXts.planOf(xt, rollup));
      sequencer.awaitState("BUILDING_LOCKED");
      var leg = xt.transactionsOn(rollup.chain()).getFirst();
      var hash = Keccak256.hash(leg).toString();

      var vote =
          publisher.keepRunning(
              instance,
              () -> {
                rollup.awaitBlocks(1);
                // The sequencer's JSON-RPC refuses a leg, so this one takes another entrance.
                rollup.client().submit(leg);
                rollup.awaitBlocks(3);
              });
      assertThat(sequencer.call("eth_getTransactionReceipt", hash).hasNonNull("result")).isFalse();

      publisher.commit(xt, vote);
      publisher.blockWith(rollup, vote.instance());
      assertThat(sequencer.call("eth_getTransactionReceipt", hash).at("/result/status").asString())
          .isEqualTo("0x1");
    }
  }

  @Test
  void aSecondProcessOnTheSameDiskStandsByUntilTheFirstHasStopped() {
    standsBy(Map.of(), "another process is using");
  }

  @Test
  void soDoesASecondProcessOnAnotherDisk(@TempDir Path disk) {
    standsBy(Map.of(DataDirectory.SETTING, disk), "another process is adding blocks");
  }

  private void standsBy(Map<String, ?> settings, String reason) {
    var publisher = inRealTime();
    try (var rollup = TestRollup.onGeth(71_004);
        var first = RunningSequencer.start(network, rollup)) {
      publisher.open(rollup);
      first.awaitInSync();
      try (var second = RunningSequencer.start(network, rollup, settings)) {
        await()
            .atMost(TIMEOUT)
            .until(() -> second.report().outOfSync().orElse("").contains(reason));
        first.awaitInSync();
        first.end().run();

        second.awaitInSync();
        rollup.awaitBlocks(2);
        publisher.assertLogAndChainAgree(rollup);
      }
    }
  }

  @Test
  void endsWhenAnotherProcessExtendsTheChain() {
    var publisher = inRealTime();
    try (var rollup = TestRollup.onGeth(71_006);
        var sequencer = RunningSequencer.start(network, rollup)) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var client = rollup.client();
      var other = TestRollup.BOB.address();

      // The sequencer can move the head at the same moment, so one try may not be enough.
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            if (!client.head().feeRecipient().equals(other)
                && client.build(rollup.next(other), List.of()) instanceof Built(var block)) {
              var _ = client.adopt(block);
            }
            return Port.fixed(sequencer.base().getPort()).isFree();
          });

      assertThat(client.head().feeRecipient()).isEqualTo(other);
    }
  }

  private ScriptedPublisher inRealTime() {
    return ScriptedPublisher.start(network.inRealTime(ScriptedPublisher.longSlots()));
  }

  private static void awaitOutstanding(RunningSequencer sequencer, List<XtId> xts) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(sequencer.report().outstandingXts()).isEqualTo(xts));
  }

  private static Instant timestampOf(TestRollup rollup, long number) {
    return rollup.client().block(new BlockNumber(number)).orElseThrow().timestamp();
  }
}
