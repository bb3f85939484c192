package network.superblock.gateway;

import static network.superblock.gateway.BridgeScene.OURS;
import static network.superblock.gateway.BridgeScene.THEIRS;
import static network.superblock.gateway.BridgeScene.sdk;
import static network.superblock.gateway.BridgeScene.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.gateway.BridgeScene.Written;
import network.superblock.gateway.postgres.KafkaRecordRepository;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkEvent;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.service.postgres.JsonRows;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.SpoiledTopics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;

/** Two gateways on one Kafka: the first publishes what stands there, both write what they hear. */
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaBridgeTest {

  private static final Duration LONG = Duration.ofSeconds(60);
  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.P2P_GATEWAY))
          .map(Topic::topicName)
          .toList();

  @TempDir private static Path directory;
  private static BridgeScene scene;
  private static ConfigurableApplicationContext first;
  private static ConfigurableApplicationContext second;

  @BeforeAll
  static void start() {
    scene = new BridgeScene(directory);
    first = scene.gateway("first", true);
    second = scene.gateway("second", false, BridgeScene.address(first));
    BridgeScene.awaitMesh(first, OURS, THEIRS);
    BridgeScene.awaitMesh(second, OURS, THEIRS);
  }

  @AfterAll
  static void stop() {
    scene.close();
  }

  @Test
  @Order(1)
  void publishesWhatASequencerWritesAndWarnsOnceOfAnOutage() {
    var lines = logOfPublishing();
    var blocks = Promises.chain(3);
    order(OURS, 0, blocks.getFirst());
    var term = new Term(1);
    scene.publisherWrites(Role.SLOT_SERVICE, Topic.SLOT, term, new LeaderClaim(term, "one"));
    scene.publisherWrites(
        Role.SUPERBLOCK_SERVICE, Topic.SUPERBLOCK, new Term(0), new RollBackSeen(1));
    var spoiled = SpoiledTopics.spoil(scene.raw(), service(first), READ);
    var filled = new byte[PreconfirmationRecord.Commitment.SIZE];
    Arrays.fill(filled, (byte) 0xff);
    scene.sequencerWrites(
        Topic.PRECONF_COMMITMENT, new PreconfirmationRecord.Commitment(OURS, Bytes.of(filled)));
    scene.sequencerWrites(
        Topic.PRECONF_TXLIST,
        new PreconfirmationRecord.TxList(OURS, Promises.list(7).hash(), Bytes.of(new byte[] {1})));
    scene.sequencerWrites(Topic.PRECONF_COMMITMENT, commitment(OURS, Promises.forged()));
    // One outage spans three refused blocks, and the lists between them do not end it.
    order(OURS, 5, Promises.chain(6).getLast());
    order(OURS, 6, Promises.chain(7).getLast());
    order(OURS, 1, blocks.get(1));

    var there = sdk(second, OURS);
    until("both blocks at the other gateway", () -> headOf(there) == 2);
    for (var index : List.of(0, 1)) {
      until("their lists", () -> there.storage().txList(Promises.list(index).hash()).isPresent());
    }
    until("both pieces of garbage", () -> BridgeScene.read(first, "malformed") == 2);
    assertThat(BridgeScene.read(first, "refused")).isGreaterThanOrEqualTo(3);
    until("the all-clear", () -> lines.stream().anyMatch(line -> line.contains("published again")));
    assertThat(lines)
        .filteredOn(line -> line.startsWith("[WARN] cannot") || line.contains("again"))
        .containsExactly(
            "[WARN] cannot publish block 1 of chain 77777: wrong_slot_signer",
            "[INFO] chain 77777 is published again");
    spoiled.awaitPutAside();

    // What the second gateway takes over REST is new to Kafka: behind it all others were looked at.
    there.publish(blocks.get(2), Promises.list(2)).join();
    until("the new one", () -> idsIn(OURS).containsAll(idsOf(blocks.get(2), 2)));
    assertThat(idsIn(OURS)).isEqualTo(idsOf(blocks.get(2), 2));
  }

  @Test
  @Order(2)
  void whatIsGossipedIsWrittenOnceInSpiteOfAnOutageAndARestart() {
    var blocks = Promises.chain(4);
    var peer = scene.peer(THEIRS, BridgeScene.address(second));
    peer.sdk().publish(blocks.getFirst(), Promises.list(0)).join();
    until("the first", () -> idsIn(THEIRS).containsAll(idsOf(blocks.getFirst(), 0)));

    scene.stopBroker();
    peer.sdk().publish(blocks.get(1), Promises.list(1)).join();
    until("the second block", () -> headOf(sdk(first, THEIRS)) == 2);
    first.close();
    scene.startBroker();
    until("the second", () -> idsIn(THEIRS).containsAll(idsOf(blocks.get(1), 1)));

    // Written while nobody publishes it, and then there is nobody else to write what is gossiped.
    order(THEIRS, 2, blocks.get(2));
    second.close();
    first = scene.gateway("first", true, peer.address());
    until("what was written meanwhile", () -> headOf(sdk(first, THEIRS)) == 3);
    BridgeScene.awaitMesh(first, THEIRS);
    // It may have been published before anybody was there to hear it.
    peer.sdk().startCatchUp().join();
    until("the same at the peer", () -> headOf(peer.sdk()) == 3);
    peer.sdk().publish(blocks.get(3), Promises.list(3)).join();
    until("the last", () -> idsIn(THEIRS).containsAll(idsOf(blocks.get(3), 3)));

    var written = scene.writtenByGateways(THEIRS);
    assertThat(written).doesNotHaveDuplicates();
    assertThat(idsIn(THEIRS)).doesNotContainAnyElementsOf(idsOf(blocks.get(2), 2)).hasSize(6);
  }

  /** The gateway stands still before it stores its position. */
  @Test
  @Order(3)
  void whatIsReadIsDurableBeforeItIsPassed() throws InterruptedException {
    var next = Promises.chain(4).get(3);
    var records = first.getBean(KafkaRecordRepository.class);
    order(OURS, 3, next);
    until("the block", () -> headOf(sdk(first, OURS)) == 4);
    String place;
    try (var saved = HeldPoint.at("p2p-gateway.records-saved")) {
      // The position is stored only after some dozen records.
      for (var i = 0; i < 16; i++) {
        order(OURS, 3, next);
      }
      assertThat(saved.isReachedWithin(LONG)).isTrue();
      place = position();
      assertThat(records.among(OURS, new JsonRows(idsOf(next, 3))).toIterable()).hasSize(2);
      assertThat(sdk(first, OURS).storage().txList(Promises.list(3).hash())).isPresent();
    }
    until("the records are passed", () -> !position().equals(place));
  }

  /** Preconfirmation section 7: everybody is told, and what stood is judged and found again. */
  @Test
  @Order(4)
  void aReorgOfL1IsNoticed() throws InterruptedException {
    var node = sdk(first, OURS);
    try (var events = node.subscribe()) {
      var hash = Hash32.fromHex("0x" + "33".repeat(32));
      scene.publisherWrites(
          Role.SUPERBLOCK_SERVICE,
          Topic.SUPERBLOCK,
          new Term(0),
          new SuperblockStatus.Reorged(new SuperblockNumber(1), hash));
      var next = events.nextEvent(LONG);
      while (!next.equals(Optional.of(new SdkEvent.ReorgNoticed(UInt256.of(1))))) {
        next = Optional.of(events.nextEvent(LONG).orElseThrow());
      }
    }
    assertThat(headOf(node)).isEqualTo(4);
  }

  private static void order(ChainId chain, int list, SignedCommitment signed) {
    scene.sequencerWrites(
        Topic.PRECONF_TXLIST,
        new PreconfirmationRecord.TxList(
            chain, Promises.list(list).hash(), Bytes.of(Promises.body(list).toByteArray())));
    scene.sequencerWrites(Topic.PRECONF_COMMITMENT, commitment(chain, signed));
  }

  private static PreconfirmationRecord.Commitment commitment(
      ChainId chain, SignedCommitment signed) {
    return new PreconfirmationRecord.Commitment(chain, Bytes.of(signed.encode().toByteArray()));
  }

  private static RunningService service(ConfigurableApplicationContext gateway) {
    return RunningService.on(gateway.getEnvironment().getRequiredProperty("local.server.port"));
  }

  private static long headOf(PreconfirmationSdk sdk) {
    return sdk.head().blockNumber().saturated();
  }

  private static Set<Hash32> idsIn(ChainId chain) {
    return scene.writtenByGateways(chain).stream().map(Written::id).collect(Collectors.toSet());
  }

  private static Set<Hash32> idsOf(SignedCommitment signed, int list) {
    return Set.of(
        Hash32.of(Keccak256.hash(signed.encode().toByteArray())), Promises.list(list).hash());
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
