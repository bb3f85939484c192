package network.superblock.gateway;

import static network.superblock.gateway.BridgedGateways.OURS;
import static network.superblock.gateway.BridgedGateways.THEIRS;
import static network.superblock.gateway.BridgedGateways.commitment;
import static network.superblock.gateway.BridgedGateways.headOf;
import static network.superblock.gateway.BridgedGateways.idsOf;
import static network.superblock.gateway.BridgedGateways.sdk;
import static network.superblock.gateway.BridgedGateways.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.gateway.postgres.KafkaRecordRepository;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.service.postgres.JsonRows;
import network.superblock.testkit.CorruptedTopics;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;

/** Two gateways on one Kafka: the first publishes what stands there, both write what they hear. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("acceptance")
class KafkaBridgeIT {

  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.P2P_GATEWAY))
          .map(Topic::topicName)
          .toList();

  @TempDir private static Path directory;
  private static TestNetwork network;
  private static BridgedGateways gateways;
  private static ConfigurableApplicationContext first;
  private static ConfigurableApplicationContext second;

  @BeforeAll
  static void start() {
    network = TestNetwork.start();
    gateways = new BridgedGateways(network, directory);
    first = gateways.start("first", true);
    second = gateways.start("second", false, BridgedGateways.address(first));
    BridgedGateways.awaitMesh(first, OURS, THEIRS);
    BridgedGateways.awaitMesh(second, OURS, THEIRS);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @Test
  @Order(1)
  void publishesWhatASequencerWritesAndWarnsOnceOfAnOutage() {
    var lines = logOfPublishing();
    var blocks = Promises.chain(3);
    gateways.order(OURS, 0, blocks.getFirst());
    var term = new Term(1);
    network.send(BridgedGateways.SLOTS, Topic.SLOT, term, new LeaderClaim(term, "one"));
    network.send(BridgedGateways.SUPERBLOCKS, Topic.SUPERBLOCK, new RollBackSeen(1));
    var corrupted = CorruptedTopics.corrupt(network.raw(), RunningService.of(first), READ);
    var filled = new byte[PreconfirmationRecord.Commitment.SIZE];
    Arrays.fill(filled, (byte) 0xff);
    gateways.sequencerWrites(
        Topic.PRECONF_COMMITMENT, new PreconfirmationRecord.Commitment(OURS, Bytes.of(filled)));
    gateways.sequencerWrites(
        Topic.PRECONF_TXLIST,
        new PreconfirmationRecord.TxList(OURS, Promises.list(7).hash(), Bytes.of(new byte[] {1})));
    gateways.sequencerWrites(Topic.PRECONF_COMMITMENT, commitment(OURS, Promises.forged()));
    // One outage spans three refused blocks, and the lists between them do not end it.
    gateways.order(OURS, 5, Promises.chain(6).getLast());
    gateways.order(OURS, 6, Promises.chain(7).getLast());
    gateways.order(OURS, 1, blocks.get(1));

    var there = sdk(second, OURS);
    until("both blocks at the other gateway", () -> headOf(there) == 2);
    for (var index : List.of(0, 1)) {
      until("their lists", () -> there.storage().txList(Promises.list(index).hash()).isPresent());
    }
    until("both pieces of garbage", () -> BridgedGateways.read(first, "malformed") == 2);
    assertThat(BridgedGateways.read(first, "refused"))
        .as("three commitments, and the lists of two if they came in the same batch")
        .isBetween(3.0, 5.0);
    until("the all-clear", () -> lines.stream().anyMatch(line -> line.contains("published again")));
    assertThat(lines)
        .filteredOn(line -> line.startsWith("[WARN] cannot") || line.contains("again"))
        .containsExactly(
            "[WARN] cannot publish block 1 of chain 77777: wrong_slot_signer",
            "[INFO] chain 77777 is published again");
    corrupted.awaitDeadLettered();

    // What the second gateway takes over REST is new to Kafka: behind it all others were looked at.
    there.publish(blocks.get(2), Promises.list(2)).join();
    until("the new one", () -> gateways.idsIn(OURS).containsAll(idsOf(blocks.get(2), 2)));
    assertThat(gateways.idsIn(OURS)).isEqualTo(idsOf(blocks.get(2), 2));
    assertThat(gateways.writtenByGateways(OURS)).doesNotHaveDuplicates();
  }

  /** The gateway stands still before it stores its position. */
  @Test
  @Order(2)
  void thoseRefusalsRaiseAnAlert() {
    RecordedMetrics.assertRaises("PreconfirmationsRefused", RunningService.of(first).base());
  }

  @Test
  @Order(3)
  void whatIsReadIsDurableBeforeItIsPassed() throws InterruptedException {
    // The failpoint would hold either gateway, so a plain peer listens instead of the second.
    gateways.peer(OURS, BridgedGateways.address(first));
    second.close();
    until("the third block", () -> headOf(sdk(first, OURS)) == 3);
    var next = Promises.chain(4).get(3);
    var records = first.getBean(KafkaRecordRepository.class);
    gateways.order(OURS, 3, next);
    until("the block", () -> headOf(sdk(first, OURS)) == 4);
    String position;
    try (var saved = HeldPoint.at("p2p-gateway.records-saved")) {
      // The position is stored only after some dozen records.
      for (var i = 0; i < 16; i++) {
        gateways.order(OURS, 3, next);
      }
      assertThat(saved.isReachedWithin(TestNetwork.TIMEOUT)).isTrue();
      position = position();
      assertThat(records.among(OURS, new JsonRows(idsOf(next, 3))).toIterable()).hasSize(2);
      assertThat(sdk(first, OURS).storage().txList(Promises.list(3).hash())).isPresent();
    }
    until("the records are passed", () -> !position().equals(position));
  }

  /** Everybody is told, and what stood is validated and found again. */
  @Test
  @Order(4)
  void aReorgOfL1IsNoticed() throws InterruptedException {
    var node = sdk(first, OURS);
    try (var events = node.subscribe()) {
      var hash = Hash32.fromHex("0x" + "33".repeat(32));
      network.send(
          BridgedGateways.SUPERBLOCKS,
          Topic.SUPERBLOCK,
          new SuperblockStatus.Reorged(new SuperblockNumber(1), hash));
      var next = events.nextEvent(TestNetwork.TIMEOUT);
      while (!next.equals(Optional.of(new SdkEvent.ReorgNoticed(UInt256.of(1))))) {
        next = Optional.of(events.nextEvent(TestNetwork.TIMEOUT).orElseThrow());
      }
    }
    assertThat(headOf(node)).isEqualTo(4);
  }

  private static String position() {
    return first
        .getBean(DatabaseClient.class)
        .sql("SELECT position::text FROM topic_position WHERE reader = 'preconfirmations'")
        .mapValue(String.class)
        .one()
        .blockOptional()
        .orElseThrow();
  }

  private static List<String> logOfPublishing() {
    var lines = new CopyOnWriteArrayList<String>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent line) {
            lines.add(line.toString());
          }
        };
    appender.start();
    var logger = (Logger) LoggerFactory.getLogger("network.superblock.gateway.kafka");
    logger.setLevel(Level.INFO);
    logger.addAppender(appender);
    return lines;
  }
}
