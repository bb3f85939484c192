package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.kafka.Impostor;
import network.superblock.testkit.CorruptedTopics;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a sequencer at work may not believe is dead-lettered with the reason, and costs nothing. */
@Timeout(300)
@Tag("acceptance")
class BadRecordsIT {

  private static final Sender OTHER = new Sender.Sequencer(new ChainId(70_099));
  private static final List<String> READ =
      Stream.of(Topic.SLOT, Topic.VOTE, Topic.BLOCK, Topic.BLOCK_VERDICT)
          .map(Topic::topicName)
          .toList();

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final ScriptedPublisher publisher = ScriptedPublisher.start(network);

  @Test
  void areDeadLetteredAndTheNextXtIsBuilt() {
    var raw = network.raw();
    try (var rollup = TestRollup.onAnvil(71_051, network.clock());
        var sequencer = RunningSequencer.start(network, rollup)) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var first = PingPongXts.next(rollup);
      build(first, publisher.startAndAwaitVote(first, rollup), rollup, sequencer);
      var corrupted = CorruptedTopics.corrupt(raw, sequencer.service(), READ);

      // Signed well, by a sequencer of the network, but it says to come from another chain.
      var xt = PingPongXts.next(rollup);
      var instance = publisher.start(xt, PingPongXts.planOf(xt, rollup));
      var refusal = new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "a lie");
      var against = new Ballot.Abort(refusal, List.of(xt.id()));
      var lie = new Vote(instance, xt.id(), rollup.chain(), VoteNumber.NONE.next(), against);
      raw.write(
          new Impostor(TestNetwork.ID.value(), OTHER, TestNetwork.keyOf(OTHER))
              .sign(Topic.VOTE, lie));
      var reason = "IMPERSONATION: " + OTHER + " speaks for chain " + rollup.chain();
      await().atMost(TIMEOUT).until(() -> refusals(raw).contains(reason));

      build(xt, publisher.vote(instance, VoteNumber.NONE.next()), rollup, sequencer);
      corrupted.awaitDeadLettered();
    }
  }

  private void build(XtRequest xt, Vote vote, TestRollup rollup, RunningSequencer sequencer) {
    publisher.commit(xt, vote);
    sequencer.awaitInSync();
    sequencer.makeBlocks(network.clock(), 1);
    assertThat(publisher.blockWith(rollup, vote.instance()).hash())
        .isEqualTo(ScriptedPublisher.candidateOf(vote));
  }

  private static List<String> refusals(RawTopics raw) {
    return raw.read(Topic.VOTE.deadLetterTopicName()).stream()
        .map(letter -> new String(letter.headers().lastHeader("sbcp-refusal").value(), UTF_8))
        .toList();
  }
}
