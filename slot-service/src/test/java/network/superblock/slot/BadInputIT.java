package network.superblock.slot;

import static network.superblock.testkit.ProblemAssertions.assertProblem;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.SettlementEvent.RollBackReorgedOut;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.testkit.CorruptedTopics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What bad input does to a publisher at work: nothing that lasts. */
@Timeout(300)
@Tag("acceptance")
class BadInputIT {

  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.SLOT_SERVICE))
          // A leader does not read heartbeats.
          .filter(topic -> topic != Topic.HEARTBEAT)
          .map(Topic::topicName)
          .toList();

  @Test
  void deadLettersWhatItCannotBelieveAndSaysWhatIsWrongWithARequest() {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var leader = new Replica(network, "one").elect();
      var service = leader.http;
      var raw = network.raw();
      participants.tell(leader, new RollBackSeen(1), new RollBackReorgedOut(1));
      participants.buildSuperblock(leader);
      var corrupted = CorruptedTopics.corrupt(raw, service, READ);
      assertThatThrownBy(() -> raw.write(oversize(Topic.VOTE)))
          .hasMessageContaining("RecordTooLarge");

      participants.buildSuperblock(leader);
      participants.buildSuperblock(leader);
      corrupted.awaitDeadLettered();
      participants.assertThatNothingContradicts();
      refusesRequests(service);
    }
  }

  private static void refusesRequests(RunningService service) {
    for (var bad : List.of("/abc", "/-1", "/9999999999999999999999", "?limit=0", "?cursor=%25")) {
      assertProblem(service.raw().get("/api/v1/slots" + bad), 400, "invalid-parameter");
    }
    assertRefused(() -> service.client().slots().get(new Slot(999_999_999)), 404, "not-found");
    assertThat(service.raw().get("/v3/api-docs").text()).contains("/api/v1/slots/{slot}");
  }

  private static ProducerRecord<byte[], byte[]> oversize(Topic topic) {
    return new ProducerRecord<>(topic.topicName(), new byte[topic.maxMessageBytes() + 1]);
  }
}
