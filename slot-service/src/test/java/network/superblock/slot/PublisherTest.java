package network.superblock.slot;

import static network.superblock.slot.Participants.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.testkit.RunningService;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

/** The publisher on a real broker, with a second replica behind it. */
@Timeout(240)
class PublisherTest {

  @Test
  void buildsSuperblocksAndGoesOnWhenTheLeaderIsGone() throws Exception {
    try (var network = new TestNetwork(Instant.now());
        var participants = new Participants(network)) {
      var first = network.publisher("one");
      participants.awaitBuilt(2);
      // With the default, a short pause of the machine would make the second replica take over.
      var second = network.publisher("two", Map.of("superblock.slot.silence", "5s"));
      participants.awaitBuilt(1);

      await()
          .atMost(LONG)
          .untilAsserted(() ->
              assertThat(get(second, "/api/v1/slots/current"))
                  .contains("\"leader\":\"one\"")
                  .contains("\"FOLLOWING\""));
      assertThat(get(first, "/actuator/prometheus"))
          .contains(
              "superblock_scp_first_vote_seconds_count",
              "superblock_scp_last_vote_seconds_count",
              "superblock_slot_settling_seconds_count",
              "superblock_slot_state_seconds_count",
              "superblock_xts_outstanding",
              "kafka_consumer_fetch_manager_records_lag_max");
      staysLeaderWithoutTheHeartbeatTopic(network, participants);

      network.stopPublisher("one");
      participants.awaitBuilt(2);

      assertThat(participants.all(LeaderClaim.class).getLast().leader()).isEqualTo("two");
      assertThat(get(second, "/api/v1/slots/current")).contains("\"replica\":\"LEADING\"");
      participants.assertThatNothingContradicts();
      assertThat(participants.built())
          .allSatisfy(closed -> {
            var built = (Outcome.Built) closed.outcome();
            assertThat(built.heads()).hasSize(2);
            assertThat(built.xts()).hasSizeGreaterThanOrEqualTo(1);
          });
      // The records of a batch are read one by one, so the last batch may not be whole yet.
      var seals = participants.all(RequestSeal.class);
      var sealed = seals.getLast().slot();
      await().atMost(LONG).until(() -> participants.opening().slot().isAfter(sealed));
      assertThat(seals)
          .as("no time without a slot: the next one starts in the batch that seals this one")
          .allSatisfy(seal ->
              assertThat(participants.batchOf(seal))
                  .filteredOn(StartSlot.class::isInstance)
                  .singleElement()
                  .satisfies(
                      start -> assertThat(((StartSlot) start).slot()).isGreaterThan(seal.slot())));
    }
  }

  private static void staysLeaderWithoutTheHeartbeatTopic(
      TestNetwork network, Participants participants) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", network.bootstrapServers()))) {
      admin.deleteTopics(List.of(Topic.HEARTBEAT.topicName())).all().get();
    }
    var before = participants.all(LeaderClaim.class).size();
    var slots = participants.all(StartSlot.class).size();
    await("more claims than slots, because the heartbeats are in the log")
        .atMost(LONG)
        .until(() ->
            participants.all(LeaderClaim.class).size() - before
                > participants.all(StartSlot.class).size() - slots + 4);
    participants.awaitBuilt(1);

    var claims = participants.all(LeaderClaim.class);
    assertThat(claims.subList(before, claims.size()))
        .allMatch(claim -> claim.leader().equals("one"));
  }

  private static String get(ConfigurableApplicationContext service, String path) {
    var port = service.getEnvironment().getRequiredProperty("local.server.port");
    return RunningService.on(port).get(path).body();
  }
}
