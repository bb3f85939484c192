package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import network.superblock.embedded.TcpProxy;
import network.superblock.messages.Topic;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What the publisher depends on is away, at its start and in the middle of its slots. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Tag("acceptance")
class OutageIT {

  /** One history: each part needs what the part before has left. */
  @Test
  void waitsAtItsStartAndContradictsItselfNever(CapturedOutput log) throws Exception {
    try (var network = TestNetwork.startWithOwnBroker()) {
      var participants = new Participants(network);
      var l1 = startL1(network);
      var toL1 = network.proxyTo(l1.url().getPort());
      network.stopBroker();
      var replica = start(network, l1, toL1, 1);
      var service = replica.http;
      service.awaitDown("kafka", "l1");
      assertThat(service.isReady()).isFalse();
      assertThat(service.raw().get("/api/v1/slots/current").text())
          .doesNotContain("Exception", "java.");
      network.startBroker();
      service.awaitUp("kafka");
      service.awaitDown("l1");
      toL1.heal();
      service.awaitReady();

      participants.buildSuperblock(replica.elect());
      withoutL1(replica, participants, toL1);
      withoutKafka(replica, participants, network);
      participants.assertThatNothingContradicts();
      assertThat(replica.context.isActive()).isTrue();
      replica.stop();
      onTheWrongL1(network, l1, toL1, log);
    }
  }

  /** A replica that expects another chain says so, and leaves the healthy log alone. */
  private static void onTheWrongL1(
      TestNetwork network, TestL1 l1, TcpProxy toL1, CapturedOutput log) throws Exception {
    var sentence = "the L1 node runs chain 1, not 5: check superblock.l1.url";
    var records = network.raw().read(Topic.SLOT.topicName()).size();
    var before = log.getOut().length();
    var service = start(network, l1, toL1, 5).http;
    service.awaitUp("kafka");
    await().atMost(TIMEOUT).until(() -> service.health("dependencies").reason().contains(sentence));
    await().atMost(TIMEOUT).until(() -> log.getOut().contains(sentence));
    network.clock().advance(Replica.LEADER_TIMEOUT);
    // The replica tries again three times in these two seconds.
    Thread.sleep(Duration.ofSeconds(2));
    assertThat(service.isReady()).isFalse();
    assertThat(log.getOut().substring(before)).containsOnlyOnce(sentence).doesNotContain("restore");
    assertThat(network.raw().read(Topic.SLOT.topicName())).hasSize(records);
  }

  /** Slots open for those who took part when L1 was last seen. */
  private static void withoutL1(Replica replica, Participants participants, TcpProxy toL1) {
    toL1.cut();
    replica.http.awaitDown("l1");
    replica.http.awaitReady();
    participants.buildSuperblock(replica);
    participants.buildSuperblock(replica);
    assertThat(replica.currentSlot().replica()).isEqualTo("LEADING");
    toL1.heal();
    replica.http.awaitUp("l1");
  }

  /** The leader steps down when the log does not acknowledge, and claims it again afterwards. */
  private static void withoutKafka(
      Replica replica, Participants participants, TestNetwork network) {
    network.stopBroker();
    network.clock().advance(network.schedule().duration());
    replica.http.awaitDown("kafka");
    // All replicas share Kafka, so its outage would otherwise take the whole API away.
    assertThat(replica.http.isReady()).as("ready without Kafka").isTrue();
    await().atMost(TIMEOUT).until(() -> !replica.currentSlot().replica().equals("LEADING"));
    RecordedMetrics.assertRaises("NoLeader", replica.http.base());
    RecordedMetrics.assertRaises("SlotsStalled", replica.http.base());
    network.startBroker();
    replica.http.awaitUp("kafka");
    replica.elect();
    participants.buildSuperblock(replica);
    participants.buildSuperblock(replica);
  }

  private static TestL1 startL1(TestNetwork network) {
    return network.startL1(
        List.of(Replica.sender("one"), Participants.QUEUE, Participants.STORE),
        Participants.CHAINS.stream()
            .map(chain -> TestNetwork.rollup(chain, Participants.anchorOf(chain), TestL1.OWNER))
            .toList());
  }

  private static Replica start(TestNetwork network, TestL1 l1, TcpProxy line, long chainId) {
    return new Replica(
        network,
        Replica.prepareForL1(network, "one")
            .withL1(l1, line)
            .set("superblock.l1.chain-id", chainId)
            .set("superblock.slot.append-timeout", "10s"));
  }
}
