package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import network.superblock.api.slot.CurrentSlot;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The publisher on a real broker, with a second replica behind it. */
@Timeout(300)
@Tag("acceptance")
class PublisherIT {

  /** However long the test waits for them, these heartbeats do not add up to a slot. */
  private static final Duration HEARTBEAT = Duration.ofMillis(1);

  @Test
  void buildsSuperblocksAndGoesOnWhenTheLeaderIsGone() {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var one = new Replica(network, "one").elect();
      participants.buildSuperblock(one);
      participants.buildSuperblock(one);
      var two = new Replica(network, "two");
      participants.buildSuperblock(one);

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(two.currentSlot())
                  .returns("one", CurrentSlot::leader)
                  .returns("FOLLOWING", CurrentSlot::replica));
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(one.http.prometheus())
                  .contains(
                      "superblock_scp_first_vote_seconds_count",
                      "superblock_scp_last_vote_seconds_count",
                      "superblock_slot_settling_seconds_count",
                      "superblock_slot_state_seconds_count",
                      "superblock_xts_outstanding",
                      "kafka_consumer_fetch_manager_records_lag_max"));
      assertThat(participants.all(RequestSeal.class))
          .as("no time without a slot: the next one starts in the batch that seals this one")
          .hasSize(3)
          .allSatisfy(seal ->
              assertThat(one.batchOf(seal))
                  .filteredOn(StartSlot.class::isInstance)
                  .extracting(start -> ((StartSlot) start).slot())
                  .containsExactly(seal.slot().next()));

      one.stop();
      two.elect();
      participants.buildSuperblock(two);
      participants.buildSuperblock(two);

      assertThat(participants.all(LeaderClaim.class).getLast().leader()).isEqualTo("two");
      assertThat(two.currentSlot().replica()).isEqualTo("LEADING");
      assertThat(participants.built()).hasSize(5);
      participants.assertThatNothingContradicts();
    }
  }

  @Test
  void sendsHeartbeatsAndStaysLeaderWithoutTheirTopic() throws Exception {
    try (var network = TestNetwork.start();
        var admin = network.raw().admin()) {
      var participants = new Participants(network);
      var service = Replica.prepare(network, "one").set("superblock.slot.heartbeat", HEARTBEAT);
      var leader = new Replica(network, service).elect();
      participants.openSlot();
      var claim = participants.all(LeaderClaim.class).getLast();

      awaitHeartbeat(network, () -> !network.read(Topic.HEARTBEAT).isEmpty());
      assertThat(network.read(Topic.HEARTBEAT))
          .extracting(ReceivedRecord::message)
          .containsOnly(claim);

      admin.deleteTopics(List.of(Topic.HEARTBEAT.topicName())).all().get();
      var before = participants.all(LeaderClaim.class).size();
      awaitHeartbeat(network, () -> participants.all(LeaderClaim.class).size() > before + 4);

      participants.buildSuperblock(leader);
      var claims = participants.all(LeaderClaim.class);
      assertThat(claims.subList(before, claims.size())).containsOnly(claim);
    }
  }

  private static void awaitHeartbeat(TestNetwork network, Callable<Boolean> isSeen) {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          network.clock().advance(HEARTBEAT);
          return isSeen.call();
        });
  }
}
