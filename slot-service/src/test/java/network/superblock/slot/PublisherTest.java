package network.superblock.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.junit.RunningService;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.wire.Topic;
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
      var second = network.publisher("two");
      participants.awaitBuilt(1);

      assertThat(get(second, "/api/v1/slots/current"))
          .contains("\"leader\":\"one\"")
          .contains("\"FOLLOWING\"");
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
      assertThat(participants.all(RequestSeal.class))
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
    participants.awaitBuilt(2);

    var claims = participants.all(LeaderClaim.class);
    assertThat(claims.subList(before, claims.size()))
        .as("more claims than slots, because the heartbeats are in the log")
        .hasSizeGreaterThan(2)
        .allMatch(claim -> claim.leader().equals("one"));
  }

  private static String get(ConfigurableApplicationContext service, String path) {
    var port = service.getEnvironment().getRequiredProperty("local.server.port");
    return RunningService.on(port).get(path).body();
  }
}
