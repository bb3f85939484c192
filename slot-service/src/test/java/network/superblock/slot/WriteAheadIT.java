package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import network.superblock.api.slot.InstanceReport;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason.VotedDown;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The slot topic's acknowledgement comes before everything that follows from a record. */
@Timeout(300)
@Tag("acceptance")
class WriteAheadIT {

  /** One history: each part needs what the part before has left. */
  @Test
  void nothingFollowsFromARecordBeforeTheLogHasAcknowledgedIt() throws Exception {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var leader = new Replica(network, "one").elect();
      participants.buildSuperblock(leader);

      var start = participants.startXt();
      leader.awaitRead(network.read(Topic.SLOT).getLast().offset());
      try (var held = HeldPoint.at("slot.decided.Decided")) {
        participants.voteFor(start);
        assertThat(held.isReachedWithin(TIMEOUT)).isTrue();
        assertThat(lastRecord(network)).isEqualTo(start);
        assertThat(leader.currentSlot().slot().orElseThrow().instances())
            .map(InstanceReport::decision)
            .contains("VOTING");
      }
      assertThat(participants.awaitDecision(start).decision().isCommit()).isTrue();
      participants.deliver(start);
      participants.endSlot();

      try (var held = HeldPoint.at("slot.acknowledged.StartSc")) {
        start = participants.startXt();
        assertThat(held.isReachedWithin(TIMEOUT)).isTrue();
        participants.voteFor(start);
        awaitQueued(network);
        // Whoever takes over finds the start, although this leader was not told of it yet.
        assertThat(lastRecord(network)).isEqualTo(start);
      }
      assertThat(participants.awaitDecision(start).decision().isCommit()).isTrue();
      participants.deliver(start);
      participants.endSlot();

      gathersWhileRecordsAreOnTheirWay(network, participants, leader);
      participants.endSlot();
      participants.buildSuperblock(leader);
      participants.assertThatNothingContradicts();
    }
  }

  /** A released vote and then the decision: two steps, one batch. */
  private static void gathersWhileRecordsAreOnTheirWay(
      TestNetwork network, Participants participants, Replica leader) throws Exception {
    var first = participants.all(StartSc.class).getFirst().instance().sequence();
    var instance = new InstanceId(participants.openSlot(), first);
    // The votes get into the inbox before the acknowledgement of the instance's start.
    try (var held = HeldPoint.at("slot.decided.StartSc")) {
      var xt = participants.offerXt();
      assertThat(held.isReachedWithin(TIMEOUT)).isTrue();
      participants.changeVote(new StartSc(instance, Bundle.of(xt)));
      awaitQueued(network);
    }
    var decided = participants.awaitRecord(Decided.class, each -> each.instance().equals(instance));
    assertThat(decided.decision() instanceof Decision.Abort(VotedDown _, _))
        .as("%s", decided)
        .isTrue();
    assertThat(leader.batchOf(decided))
        .containsExactly(
            new VoteReleased(instance, Participants.A, VoteNumber.NONE.next()), decided);
  }

  /**
   * Waits until all votes are in the leader's inbox. Its reader hands over one poll before it takes
   * the next, so a dead letter from a later poll proves that.
   */
  private static void awaitQueued(TestNetwork network) {
    var raw = network.raw();
    var votes = Topic.VOTE.topicName();
    var partitions =
        network.read(Topic.VOTE).stream().map(ReceivedRecord::partition).distinct().toList();
    for (var poll = 0; poll < 2; poll++) {
      var letters = raw.read(Topic.VOTE.deadLetterTopicName()).size() + partitions.size();
      partitions.forEach(each -> raw.write(new ProducerRecord<>(votes, each, null, new byte[1])));
      await()
          .atMost(TIMEOUT)
          .until(() -> raw.read(Topic.VOTE.deadLetterTopicName()).size() == letters);
    }
  }

  private static ProtocolMessage lastRecord(TestNetwork network) {
    return network.read(Topic.SLOT).getLast().message();
  }
}
