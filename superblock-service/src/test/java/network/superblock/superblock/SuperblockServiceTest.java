package network.superblock.superblock;

import network.superblock.service.postgres.LeaderElection;
import static network.superblock.superblock.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.contracts.SettlementContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.SuperblockStatus.Finalized;
import network.superblock.protocol.message.SuperblockStatus.Included;
import network.superblock.protocol.message.SuperblockStatus.Published;
import network.superblock.protocol.message.SuperblockStatus.Reorged;
import network.superblock.superblock.check.SlotScript;
import network.superblock.superblock.check.SlotScript.WrittenSlot;
import network.superblock.superblock.postgres.AnnouncementOutbox;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.WrongClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The whole service between real parts; each test goes on from where the last one left them. */
@Timeout(120)
class SuperblockServiceTest {

  private final TestNetwork network = TestNetwork.shared();

  @Test
  void carriesASuperblockToFinality() {
    network.awaitNewestBlock();
    var written = network.build();
    var number = number(written);
    network.awaitStatus(number, "SENT");
    var sent = hash(network.superblock(number).at("/l1/transaction"));
    network.l1.mine(1);
    network.awaitStatus(number, "INCLUDED");
    network.l1.mine(2);
    network.awaitStatus(number, "FINALIZED");

    var report = network.superblock(number);
    assertThat(hash(report.get("hash"))).isEqualTo(written.built().hash());
    assertThat(report.get("blocks")).hasSize(2);
    assertThat(hash(report.get("includedXts").get(0)))
        .isEqualTo(written.built().xts().firstEntry().getValue().ids().getFirst().hash());
    assertThat(hash(report.at("/l1/transaction"))).isEqualTo(sent);
    assertThat(network.superblock(written.built().hash())).isEqualTo(report);
    assertThat(network.superblock("latest")).isEqualTo(report);
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(told(number))
                .hasExactlyElementsOfTypes(Published.class, Included.class, Finalized.class));
    var last = (Finalized) told(number).getLast();
    assertThat(last.hash()).isEqualTo(written.built().hash());
    assertThat(last.l1Transaction()).isEqualTo(sent);
    assertThat(last.slot()).isEqualTo(written.closed().slot());
  }

  @Test
  void provesItsBlocksOnL1() {
    var written = network.build();
    network.mineUntil(number(written), "FINALIZED");

    for (var chain : List.of(SlotScript.A, SlotScript.B)) {
      var path = "/api/v1/superblocks/" + number(written) + "/proofs/" + chain;
      var proof = network.json(path);
      var block =
          new BlockRef(
              new BlockNumber(proof.at("/block/number").asLong()), hash(proof.at("/block/hash")));
      var siblings = Stream.of(proof.get("proof").get(0)).map(this::hash).toList();
      assertThat(Address.fromHex(proof.get("settlement").asString()))
          .isEqualTo(network.l1.settlement());
      assertThat(verifies(written, chain, block, siblings)).isTrue();
      assertThat(verifies(written, new ChainId(5), block, siblings)).isFalse();
    }
  }

  @Test
  void sendsAgainWhatL1HasDropped() {
    var number = number(network.build());
    network.awaitStatus(number, "SENT");
    network.l1.drop(hash(network.superblock(number).at("/l1/transaction")));

    network.mineUntil(number, "FINALIZED");
  }

  @Test
  void offersMoreWhileL1AsksMore() {
    var number = number(network.build());
    network.awaitStatus(number, "SENT");
    var first = network.superblock(number).at("/l1/transaction");
    network.l1.nextBaseFee(150_000_000_000L);
    network.l1.mine(1);
    network.l1.nextBaseFee(140_000_000_000L);
    network.l1.mine(1);

    await()
        .atMost(SOON)
        .until(() -> !network.superblock(number).at("/l1/transaction").equals(first));
    network.l1.nextBaseFee(1_000_000_000L);
    network.mineUntil(number, "FINALIZED");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(told(number).stream().filter(Published.class::isInstance))
                .hasSizeGreaterThan(1));
  }

  @Test
  void publishesABacklogAfterAnOutage() {
    network.l1.node().pause();
    var written = Stream.generate(network::build).limit(5).toList();
    network.awaitStatus(number(written.getLast()), "QUEUED");

    network.l1.node().resume();

    network.mineUntil(number(written.getLast()), "FINALIZED");
  }

  @Test
  void publishesAgainWhatAReorgTookAway() {
    network.awaitNewestBlock();
    var number = number(network.build());
    network.awaitStatus(number, "SENT");
    network.l1.mine(1);
    network.awaitStatus(number, "INCLUDED");
    network.l1.reorg(1);

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(told(number)).hasAtLeastOneElementOfType(Reorged.class));
    network.awaitStatus(number, "SENT");
    // The status comes before L1 has the transaction again. A block without it makes it overdue.
    var sent = network.superblock(number).at("/l1/transaction").asString();
    await().atMost(SOON).until(() -> network.l1.knows(sent.substring(2)));
    network.mineUntil(number, "FINALIZED");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(told(number))
                .hasExactlyElementsOfTypes(
                    Published.class,
                    Included.class,
                    Reorged.class,
                    Included.class,
                    Finalized.class));
  }

  /**
   * The rollback comes into L1's block before it: what was sent fails there and is not repeated.
   */
  @Test
  void reconcilesWithTheContractWhenAPublicationIsReverted() {
    var lastValid = network.build();
    var second = network.build();
    network.mineUntil(number(second), "FINALIZED");
    network.awaitNewestBlock();
    var third = network.build();
    network.awaitStatus(number(third), "SENT");
    var sent = network.superblock(number(third)).at("/l1/transaction").asString();
    network.l1.rollBackFirst(new SuperblockNumber(number(lastValid)));
    network.l1.mine(1);
    assertThat(network.l1.failed(sent)).isTrue();
    network.l1.mine(3);

    var told = awaitRollBack(third);
    network.awaitStatus(number(third), "ROLLED_BACK");
    network.rollBack(told);
    var next = network.build();
    network.mineUntil(number(next), "FINALIZED");
    assertThat(hash(network.superblock(number(next)).get("hash"))).isEqualTo(next.built().hash());
  }

  /**
   * The publisher goes on meanwhile: what it builds before it has heard of the rollback is void.
   */
  @Test
  void tellsOfARollBackUntilThePublisherKnowsOfEverySuperblockThatIsVoid() {
    var lastValid = network.build();
    var state = network.script.settled();
    var second = network.build();
    network.mineUntil(number(second), "FINALIZED");
    network.l1.rollBack(new SuperblockNumber(number(lastValid)));
    network.l1.mine(1);
    awaitTold(SettlementEvent.RollBackSeen.class, network.script.rollBacks() + 1);
    var held = network.build();
    network.awaitStatus(number(held), "QUEUED");
    await()
        .atMost(SOON)
        .until(() -> network.json("/api/v1/settlement").get("status").asString(), "HELD"::equals);
    network.l1.mine(3);
    var first = awaitRollBack(held);
    assertThat(first.lastValid()).isEqualTo(state);
    var late = network.build();
    var again = awaitRollBack(late);
    for (var isVoid : List.of(second, held, late)) {
      assertThat(network.superblock(isVoid.built().hash()).get("status").asString())
          .isEqualTo("ROLLED_BACK");
    }

    network.rollBack(first);
    assertThat(network.script.rollBacks()).as("it says too little").isLessThan(first.ordinal());
    network.rollBack(again);
    var next = network.build();
    assertThat(number(next)).isEqualTo(number(lastValid) + 1);
    for (var isVoid : List.of(second, held, late)) {
      assertThat(next.built().xts()).containsAllEntriesOf(isVoid.built().xts());
    }
    network.mineUntil(number(next), "FINALIZED");
    assertThat(hash(network.superblock(number(next)).get("hash"))).isEqualTo(next.built().hash());
  }

  @Test
  void goesOnWhenARollBackIsReorgedOut() {
    var number = number(network.build());
    network.mineUntil(number, "FINALIZED");
    var before = network.script.rollBacks();
    network.l1.rollBack(new SuperblockNumber(number - 1));
    network.l1.mine(1);
    awaitTold(SettlementEvent.RollBackSeen.class, before + 1);
    network.l1.reorg(1);

    awaitTold(SettlementEvent.RollBackReorgedOut.class, before + 1);
    network.mineUntil(number(network.build()), "FINALIZED");
    network.awaitStatus(number, "FINALIZED");
  }

  /** One rollup's head is from before the messages that the other has consumed. */
  @Test
  void haltsAtASuperblockThatIsNoConsistentCut() {
    var lastValid = network.build();
    network.mineUntil(number(lastValid), "FINALIZED");
    var slot = network.script.build();
    var heads = new TreeMap<>(slot.built().heads());
    heads.computeIfPresent(
        SlotScript.B,
        (chain, head) ->
            new ChainHead(
                head.number(),
                head.hash(),
                head.timestamp(),
                Objects.requireNonNull(lastValid.built().heads().get(chain)).mailbox()));
    var built = slot.built();
    network.written(
        slot.closedWith(
            new Built(built.number(), built.hash(), built.parentHash(), heads, built.xts())));
    network.awaitStatus(number(slot), "REFUSED");

    awaitHalt(number(lastValid), "mailboxes");
    heal(lastValid, slot);
  }

  @Test
  void haltsWhenL1HoldsAnotherSuperblockThanWasPublished() {
    var lastValid = network.build();
    var forged = network.build();
    network.mineUntil(number(network.build()), "FINALIZED");
    network.l1.forge(new SuperblockNumber(number(forged)));

    awaitHalt(number(lastValid), "L1 holds");
    var next = network.build();
    network.awaitStatus(number(next), "QUEUED");
    var looks = network.metric("superblock_l1_verifications_total", "mismatch");
    await()
        .atMost(SOON)
        .until(() -> network.metric("superblock_l1_verifications_total", "mismatch") > looks + 1);
    network.awaitStatus(number(next), "QUEUED");
    assertThat(network.superblock(number(forged)).get("fault").asString()).contains("L1 holds");
    heal(lastValid, next);
    assertThat(network.superblock(forged.built().hash()).get("status").asString())
        .isEqualTo("ROLLED_BACK");
  }

  private void awaitHalt(long lastValid, String reason) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          var health = network.json("/actuator/health").at("/components/l1Submission");
          assertThat(health.path("status").asString("")).isEqualTo("DOWN");
          assertThat(health.at("/details/lastValid").asLong()).isEqualTo(lastValid);
          assertThat(health.at("/details/reason").asString("")).contains(reason);
          assertThat(network.metric("superblock_publishing_halted", "")).isEqualTo(1);
          assertThat(network.metric("superblock_publishing_last_valid_number", ""))
              .isEqualTo((double) lastValid);
        });
    RecordedMetrics.assertRaises("PublishingHalted", network.uri("/"));
  }

  /** The settlement authority's way out: back to before what is doubted. */
  private void heal(WrittenSlot lastValid, WrittenSlot last) {
    network.l1.rollBack(new SuperblockNumber(number(lastValid) - 1));
    network.l1.mine(4);
    network.rollBack(awaitRollBack(last));
    network.mineUntil(number(network.build()), "FINALIZED");
    await()
        .atMost(SOON)
        .until(() ->
            network
                .json("/actuator/health")
                .at("/components/l1Submission/status")
                .asString()
                .equals("UP"));
  }

  @Test
  void goesOnAfterARestart() {
    network.awaitNewestBlock();
    var first = network.build();
    network.awaitStatus(number(first), "SENT");
    // A stop in the middle of an announcement makes the next process repeat it.
    var announcements = network.service().getBean(AnnouncementOutbox.class);
    await().atMost(SOON).until(() -> announcements.unannounced(1).next().blockOptional().isEmpty());
    network.stopService();
    network.l1.mine(1);
    var second = network.build();
    network.startService();

    network.awaitStatus(number(first), "INCLUDED");
    network.mineUntil(number(second), "FINALIZED");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(told(number(first)))
                .hasExactlyElementsOfTypes(Published.class, Included.class, Finalized.class));
  }

  @Test
  void publishesWhateverItsClockSays() {
    network.stopService();
    network.startService(Map.of(WrongClock.AHEAD, Duration.ofSeconds(2)));
    network.mineUntil(number(network.build()), "FINALIZED");
    network.stopService();
    network.startService(Map.of(WrongClock.AHEAD, Duration.ofSeconds(-2)));
    // A record that is read late does not show the difference, so more follow until one does.
    await()
        .atMost(SOON)
        .until(() -> {
          network.mineUntil(number(network.build()), "FINALIZED");
          return network.metric("superblock_clock_ahead_seconds_max", "") > 0;
        });
    for (var sender : List.of(PublisherTopics.LEADER.id())) {
      assertThat(network.metric("superblock_clock_ahead_seconds_max", sender))
          .isPositive()
          .isLessThanOrEqualTo(2);
    }
    network.stopService();
    network.startService();
  }

  @Test
  void aSecondReplicaWaitsAndTakesOverWhenTheLeaderStops() {
    network.awaitNewestBlock();
    var first = network.service();
    network.startService();
    var election = network.service().getBean(LeaderElection.class);

    network.mineUntil(number(network.build()), "FINALIZED");
    assertThat(election.isLeader()).isFalse();

    first.close();
    network.mineUntil(number(network.build()), "FINALIZED");
    assertThat(election.isLeader()).isTrue();
  }

  @Test
  void leadsAgainAfterItsLeaseHasEnded() {
    network.awaitNewestBlock();
    network.tamper("UPDATE topic_position SET epoch = epoch + 1");
    var ended = network.texts("SELECT epoch FROM topic_position").getFirst();

    network.mineUntil(number(network.build()), "FINALIZED");

    assertThat(network.texts("SELECT epoch > " + ended + " FROM topic_position")).containsExactly("t");
  }

  private static long number(WrittenSlot slot) {
    return slot.number();
  }

  private List<ProtocolMessage> told(long number) {
    // An earlier test may have rolled back another superblock with this number.
    var hash = hash(network.superblock(number).get("hash"));
    return network.topics.announced().stream()
        .filter(message -> message instanceof SuperblockStatus status && status.hash().equals(hash))
        .toList();
  }

  /** Waits for the word on the next rollback that knows of this superblock. */
  private RollBackFinalized awaitRollBack(WrittenSlot last) {
    return awaitTold(
        RollBackFinalized.class,
        event ->
            event.ordinal() == network.script.rollBacks() + 1
                && event.last().equals(last.built().number()));
  }

  private <E extends SettlementEvent> void awaitTold(Class<E> type, long ordinal) {
    var _ = awaitTold(type, event -> event.ordinal() == ordinal);
  }

  private <E extends SettlementEvent> E awaitTold(Class<E> type, Predicate<E> which) {
    return await()
        .atMost(SOON)
        .until(
            () ->
                network.topics.announced().stream()
                    .filter(type::isInstance)
                    .map(type::cast)
                    .filter(which)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private boolean verifies(WrittenSlot slot, ChainId chain, BlockRef block, List<Hash32> proof) {
    return Boolean.TRUE.equals(
        network
            .l1
            .client()
            .read(
                network.l1.settlement(),
                SettlementContract.verifyL2Block(slot.built().number(), chain, block, proof)));
  }

  private Hash32 hash(JsonNode node) {
    return Hash32.fromHex(node.asString());
  }
}
