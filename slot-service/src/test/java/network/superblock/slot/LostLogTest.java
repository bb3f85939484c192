package network.superblock.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.slot.Participants.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.testkit.RawTopics;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The slot topic is there, but holds no StartSlot any more. */
@Timeout(120)
class LostLogTest {

  private static final Set<Topic> SLOT = Set.of(Topic.SLOT);

  @Test
  void noReplicaStartsTheNetworkAgainFromGenesis() throws Exception {
    try (var network = new TestNetwork(Instant.now())) {
      try (var participants = new Participants(network)) {
        network.publisher("one");
        participants.awaitBuilt(1);
        network.stopPublisher("one");
      }
      var end = network.forgetSlots();
      var restarted = network.publisher("one");
      await().atMost(LONG).until(() -> !restarted.isActive());
      assertThat(network.forgetSlots()).as("nothing was written").isEqualTo(end);
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aReplicaThatCannotVerifyTheLogBlamesItsSettings(CapturedOutput log) throws Exception {
    try (var network = new TestNetwork(Instant.now())) {
      try (var participants = new Participants(network)) {
        network.publisher("one");
        participants.awaitBuilt(1);
      }
      network.forgetSlots();
      try (var raw = new RawTopics(network.bootstrapServers())) {
        await()
            .atMost(LONG)
            .until(() -> raw.read("sbcp.slot").stream().anyMatch(LostLogTest::startsASlot));
      }
      network.stopPublisher("one");

      var misconfigured = network.publisher("two", Map.of("superblock.network.id", "other"));

      await().atMost(LONG).until(() -> !misconfigured.isActive());
      assertThat(log.getAll())
          .doesNotContain("restore the topic")
          .contains("check superblock.l1.registry");
    }
  }

  private static boolean startsASlot(ConsumerRecord<byte[], byte[]> record) {
    return new String(record.headers().lastHeader(EnvelopeHeader.MESSAGE_TYPE.key()).value(), UTF_8)
        .equals("start_slot");
  }

  /** As that of a replica whose key L1 did not name yet. */
  @Test
  void aLogWhoseFirstClaimWasRefusedIsNotLost() throws Exception {
    try (var network = new TestNetwork(Instant.now());
        var participants = new Participants(network)) {
      network.publisher("stranger");
      var topics = network.topicsOf(TestNetwork.QUEUE);
      await().atMost(LONG).until(() -> !topics.ends(SLOT).equals(topics.starts(SLOT)));
      network.stopPublisher("stranger");
      network.publisher("one");
      participants.awaitBuilt(1);
    }
  }
}
