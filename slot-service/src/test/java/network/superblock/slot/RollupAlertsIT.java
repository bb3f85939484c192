package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.messages.Topic;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The alert rules fire on what the leader reports of rollups that fail it. */
@Timeout(300)
@Tag("nightly")
class RollupAlertsIT {

  private static final String ALERTS = "XtsTimeOut|RollupHoldsUpSettlement";

  @Test
  void missingVotesAndThenMissingBlocksEachRaiseTheirAlert() throws InterruptedException {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var leader = new Replica(network, "one").elect();
      var metrics = new RecordedMetrics(List.of(leader.http.base()), TIMEOUT);
      participants.buildSuperblock(leader);
      metrics.scrapeAndHold();
      metrics.expect(ALERTS);

      // The rollups make blocks for four minutes, but miss two votes in each slot.
      for (var slot = 0; slot < 20; slot++) {
        for (var xt = 0; xt < 2; xt++) {
          var start = participants.startXt();
          network.clock().advance(network.schedule().scpTimer());
          assertThat(participants.awaitDecision(start).decision().isCommit()).isFalse();
          metrics.scrapeNow();
        }
        participants.endSlot();
      }
      metrics.expect(ALERTS, "{alertname='XtsTimeOut'}");

      var start = participants.startXt();
      participants.voteFor(start);
      assertThat(participants.awaitDecision(start).decision().isCommit()).isTrue();
      // The leader waits for the blocks until the next slot is over.
      var owing = start.instance().slot();
      for (var slot : List.of(owing, owing.next())) {
        network.clock().set(network.schedule().endOf(slot));
        participants.openSlot();
      }
      var closed = participants.awaitClosed(owing);
      assertThat(closed.leftOut()).containsExactlyElementsOf(Participants.CHAINS);
      leader.awaitRead(network.read(Topic.SLOT).getLast().offset());
      metrics.scrapeNow();
      metrics.expect(
          "RollupHoldsUpSettlement",
          "{alertname='RollupHoldsUpSettlement',chain='77777'}",
          "{alertname='RollupHoldsUpSettlement',chain='88888'}");
      metrics.verify();
    }
  }
}
