package network.superblock.slot;

import static network.superblock.slot.Participants.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.messages.Topic;
import network.superblock.testkit.CutLine;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestL1;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What the publisher depends on is away, at its start and in the middle of its slots. */
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
class OutageTest {

  private static final String CURRENT = "/api/v1/slots/current";

  @TempDir Path directory;

  /** One history: each part needs what the part before has left. */
  @Test
  void waitsAtItsStartAndContradictsItselfNever(CapturedOutput log) {
    try (var network = new TestNetwork(Instant.now(), KafkaOptions.keptIn(directory));
        var l1 = TestNetwork.l1();
        var toL1 = new CutLine(l1.url().getPort())) {
      network.stopBroker();
      var context = network.publisherOn(l1, toL1, "one", 1);
      var service =
          RunningService.on(context.getEnvironment().getRequiredProperty("local.server.port"));
      service.awaitAway("kafka", "l1");
      assertThat(service.isReady()).isFalse();
      assertThat(service.get(CURRENT).body()).doesNotContain("Exception", "java.");
      network.startBroker();
      service.awaitThere("kafka");
      service.awaitAway("l1");
      toL1.mend();
      service.awaitReady();

      try (var participants = new Participants(network)) {
        participants.awaitBuilt(1);
        withoutL1(service, participants, toL1);
        withoutKafka(service, participants, network);
        participants.assertThatNothingContradicts();
        assertThat(context.isActive()).isTrue();
      }
      network.stopPublisher("one");
      onTheWrongL1(network, l1, toL1, log);
    }
  }

  /** A replica that expects another chain says so, and leaves the healthy log alone. */
  private static void onTheWrongL1(
      TestNetwork network, TestL1 l1, CutLine toL1, CapturedOutput log) {
    var sentence = "the L1 node runs chain 1, not 5: check superblock.l1.url";
    try (var raw = new RawTopics(network.bootstrapServers())) {
      var records = raw.read(Topic.SLOT.topicName()).size();
      var before = log.getOut().length();
      var context = network.publisherOn(l1, toL1, "one", 5);
      var service =
          RunningService.on(context.getEnvironment().getRequiredProperty("local.server.port"));
      service.awaitThere("kafka");
      await()
          .atMost(LONG)
          .until(() -> service.get("/actuator/health/dependencies").body().contains(sentence));
      await().atMost(LONG).until(() -> log.getOut().contains(sentence));
      // The replica tries again three times in these two seconds.
      await().atMost(LONG).during(Duration.ofSeconds(2)).until(() -> !service.isReady());
      assertThat(log.getOut().substring(before))
          .containsOnlyOnce(sentence)
          .doesNotContain("restore");
      assertThat(raw.read(Topic.SLOT.topicName())).hasSize(records);
    }
  }

  /** Slots open for those who took part when L1 was last seen. */
  private static void withoutL1(RunningService service, Participants participants, CutLine toL1) {
    toL1.cut();
    service.awaitAway("l1");
    service.awaitReady();
    participants.awaitBuilt(2);
    assertThat(service.get(CURRENT).body()).contains("\"LEADING\"");
    toL1.mend();
    service.awaitThere("l1");
  }

  /** The leader steps down when the log does not acknowledge, and claims it again afterwards. */
  private static void withoutKafka(
      RunningService service, Participants participants, TestNetwork network) {
    network.stopBroker();
    service.awaitAway("kafka");
    assertThat(service.isReady()).as("ready without Kafka").isFalse();
    await().atMost(LONG).until(() -> !service.get(CURRENT).body().contains("\"LEADING\""));
    var metrics = new RecordedMetrics(List.of(service.base()), LONG);
    metrics.scrape(20);
    metrics.expectFired("NoLeader");
    metrics.expectFired("SlotsStandStill");
    metrics.verify();
    network.startBroker();
    service.awaitReady();
    participants.awaitBuilt(2);
  }
}
