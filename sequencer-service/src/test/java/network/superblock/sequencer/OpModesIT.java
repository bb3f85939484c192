package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.superblock.api.sequencer.Mode;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.api.sequencer.ModeRequest;
import network.superblock.client.ApiException;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.Port;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A real OP Stack chain with history gets the sequencer, and goes through its modes in order. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("acceptance")
class OpModesIT {

  private static final Map<String, ?> WITHOUT_KAFKA =
      Map.of("spring.kafka.bootstrap-servers", "127.0.0.1:1");

  private static final long LOWEST_TIP = 4_000_000_000L;

  private final Port port = Port.findFree();
  private final List<BlockRef> heads = new ArrayList<>();
  private TestNetwork network;
  private ScriptedPublisher publisher;
  private OpChain chain;
  private TestRollup rollup;
  private RunningSequencer sequencer;
  private Path modeFile;

  @BeforeAll
  void startAChainWithoutUs(@TempDir Path folder) throws IOException {
    modeFile = Files.writeString(folder.resolve("mode"), "observe");
    network = TestNetwork.start().inRealTime(ScriptedPublisher.longSlots());
    chain =
        network.closing(
            OpChain.start(network.closing(OpChain.startL1()), OpChainOptions.of(71_901)));
    rollup = TestRollup.on(chain);
    publisher = ScriptedPublisher.start(network);
    sequencer = start(WITHOUT_KAFKA);
  }

  @AfterAll
  void stop() {
    network.close();
  }

  @AfterEach
  void hasReplacedNoBlock() {
    heads.add(rollup.client().head().ref());
    assertThat(heads).allMatch(rollup::holds);
  }

  @Test
  @Order(1)
  void observesWithoutKafkaAndFindsNoDifference() {
    chain.node().pointAt(port.http());

    await()
        .atMost(TIMEOUT)
        .until(() -> {
          pay();
          return sequencer.api().mode().observed().filter(blocks -> blocks.same() >= 2).isPresent();
        });

    var report = sequencer.api().mode();
    assertThat(report.mode()).isEqualTo(Mode.OBSERVE);
    assertThat(report.observed().orElseThrow().differences()).isEmpty();
    assertThat(report.addedTime()).allMatch(times -> times.count() > 0);
    await().atMost(TIMEOUT).until(() -> sequencer.service().health("progress").isUp());
    assertThat(sequencer.report().headAt()).isPresent();
    sequencer.awaitMetric("superblock_sequencer_block_delay_seconds_count\\S* [1-9]");
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(sequencer.call("eth_getBlockByNumber", "safe", false).at("/result/hash"))
                .as("op-node's safe block")
                .isEqualTo(
                    rollup.client().read("eth_getBlockByNumber", "safe", false).get("hash")));
  }

  @Test
  @Order(2)
  void makesBlocksInTheModeOnWithoutKafkaAndLeavesOnlyByForce() {
    assertThatThrownBy(() -> ask("fast"))
        .isInstanceOf(ApiException.Refused.class)
        .hasMessageContaining("off, observe and on");
    ask("on");
    sequencer.awaitMetric("superblock_sequencer_mode\\{mode=\"on\"\\S* 1");
    rollup.awaitBlocks(1);
    pay();

    assertThat(ask("off").switchingTo()).contains(Mode.OFF);
    rollup.awaitBlocks(1);
    assertThat(modeFile).hasContent("on");

    assertThat(sequencer.api().switchMode(new ModeRequest("off", true)).mode()).isEqualTo(Mode.OFF);
    assertThat(modeFile).hasContent("off");
  }

  @Test
  @Order(3)
  void keepsItsModeOverARestart() {
    sequencer.close();
    sequencer = start(Map.of());

    assertThat(sequencer.api().mode().mode()).isEqualTo(Mode.OFF);
    pay();
  }

  @Test
  @Order(4)
  void claimsTheRollupAgainWithoutAnAlarmWhileItsOpNodeLeads() {
    publisher.open(rollup);
    ask("on");
    sequencer.awaitInSync();

    var term = lastClaim().term().next();
    var other = new SequencerClaim(rollup.chain(), term, "another member");
    network.send(new Sender.Sequencer(rollup.chain()), Topic.VOTE, term, other);

    await().atMost(TIMEOUT).until(() -> lastClaim().term().compareTo(term) > 0);
    sequencer.awaitInSync();
    assertThat(sequencer.alarms()).isEmpty();
  }

  @Test
  @Order(5)
  void keepsTheLegOfARunningXtOutOfTheClientsOwnBlock() {
    var xt = PingPongXts.next(rollup);
    var instance = publisher.start(xt, PingPongXts.planOf(xt, rollup));
    sequencer.awaitState("BUILDING_LOCKED");
    var leg = xt.transactionsOn(rollup.chain()).getFirst();

    rollup.client().submit(leg);
    var vote =
        publisher.keepRunning(
            instance,
            () -> {
              pay();
              pay();
            });

    var hash = Keccak256.hash(leg).toString();
    assertThat(rollup.client().read("eth_getTransactionReceipt", hash).isNull()).isTrue();
    publisher.commit(xt, vote);
    publisher.blockWith(rollup, vote.instance());
  }

  @Test
  @Order(6)
  void leavesTheModeOnOnlyWhenTheCommittedXtIsInABlock() {
    var xt = PingPongXts.next(rollup);
    var vote = publisher.startAndAwaitVote(xt, rollup);

    assertThat(ask("observe").mode()).isEqualTo(Mode.ON);
    publisher.commit(xt, vote);

    await().atMost(TIMEOUT).until(() -> sequencer.api().mode().switchingTo().isEmpty());
    assertThat(publisher.acceptedOf(rollup)).anyMatch(it -> it.xts().contains(vote.instance()));
    assertThat(modeFile).hasContent("observe");
    assertThat(sequencer.alarms()).isEmpty();
    assertThat(chain.isDerivedFromL1(rollup.client().head().ref())).isTrue();
  }

  @Test
  @Order(7)
  void aTransactionThatIsSlowOnlyWithoutTheRunningLegStopsNoBlock() {
    ask("on");
    sequencer.awaitInSync();
    var xt = PingPongXts.next(rollup);
    var instance = publisher.start(xt, PingPongXts.planOf(xt, rollup));
    sequencer.awaitState("BUILDING_LOCKED");
    var leg = xt.transactionsOn(rollup.chain()).getFirst();
    var sender = TransactionSender.of(leg).orElseThrow().toString();
    var balance = Hex.integer(rollup.client().read("eth_getBalance", sender, "latest"));
    // This code burns its gas on ecrecover unless the leg has cost its sender something.
    var code =
        "73%s317f%064x14603c57005b601b602052600160405260016060525b5f5f60805f60015afa50604c56"
            .formatted(sender.substring(2), balance);
    rollup.client().submit(leg);

    var slow = sequencer.send(rollup.run(TestRollup.DEPLOYER, Bytes.fromHex(code), 45_000_000));

    var vote =
        publisher.keepRunning(
            instance,
            () -> {
              // The payment changes the balance of the leg's sender, which makes the code fast.
              pay();
              await().atMost(TIMEOUT).until(() -> sequencer.isMined(slow));
            });
    publisher.abort(xt, vote.instance());

    pay();
    pay();
    var hash = Keccak256.hash(leg).toString();
    assertThat(rollup.client().read("eth_getTransactionReceipt", hash).isNull())
        .as("the aborted leg has not run alone")
        .isTrue();
  }

  @Test
  @Order(8)
  void aClientThatLosesItsLastBlocksGetsTheSameOnesBack() throws IOException {
    var xt = PingPongXts.next(rollup);
    var vote = publisher.startAndAwaitVote(xt, rollup);
    publisher.commit(xt, vote);
    var block = publisher.blockWith(rollup, vote.instance());
    heads.add(rollup.client().head().ref());

    chain.loseBlocksAfter(block.head().number().value() - 1);

    await().atMost(TIMEOUT).until(() -> rollup.height() > heads.getLast().number().value());
    assertThat(sequencer.alarms()).doesNotContain("BlocksReplaced");
  }

  @Test
  @Order(9)
  void aLegBelowTheLowestTipGetsAVoteThatBlamesNobody() {
    assertKeptOut(payment(LOWEST_TIP - 1, 0), "tip");
  }

  @Test
  @Order(10)
  void theBatchersThrottleKeepsALargeLegOutButNoCommittedOne() {
    chain.batcher().stop();
    var committed = payment(LOWEST_TIP, 43_000);
    var vote = publisher.vote(publisher.start(committed), new VoteNumber(1));

    new RawHttp(port.http())
        .post("/", "{\"id\":1,\"method\":\"miner_setMaxDASize\",\"params\":[\"0x0\",\"0x7d0\"]}");

    publisher.commit(committed, vote);
    publisher.blockWith(rollup, vote.instance());
    sequencer.awaitInSync();
    assertKeptOut(payment(LOWEST_TIP, 43_000), "2000 bytes");
    chain.batcher().start();
    await()
        .atMost(TIMEOUT)
        .alias("the announcement has the limit of a batcher that keeps up")
        .until(() ->
            sequencer.call(AnnouncedBlock.METHOD).at("/result/policy/throttle/blockBytes").asLong(0)
                == 130_000);
  }

  private XtRequest payment(long tip, int bytes) {
    var data = new byte[bytes];
    new Random(1).nextBytes(data);
    var nonce = new NodeClient(rollup.process().rpc()).minedNonce(TestRollup.ALICE.address());
    var call =
        Transaction.call(
            nonce,
            30_000 + 40L * bytes,
            TestLegs.FEE,
            Wei.of(tip),
            TestRollup.BOB.address(),
            Bytes.of(data));
    return rollup
        .newXt()
        .add(rollup.chain(), TestRollup.ALICE, call)
        .add(PingPongXts.PEER, TestRollup.ALICE, call)
        .sign();
  }

  private void assertKeptOut(XtRequest xt, String words) {
    var instance = publisher.start(xt);
    var vote = publisher.vote(instance, new VoteNumber(1));
    publisher.abort(xt, instance);

    assertThat(vote.ballot())
        .isInstanceOfSatisfying(
            Ballot.Abort.class,
            it -> {
              assertThat(it.refusal().isTransient()).isTrue();
              assertThat(it.refusal().detail()).contains(words);
              assertThat(it.blamed()).isEmpty();
            });
    sequencer.awaitInSync();
  }

  /** No op-node sends an unknown attribute yet, so a relay adds one, which the client ignores. */
  @Test
  @Order(11)
  void anUnknownForkStopsVotesButNoBlock() throws IOException {
    var isActive = new AtomicBoolean(true);
    chain
        .node()
        .pointAt(
            relay(call ->
                isActive.get()
                    ? call.replace(
                        "\"suggestedFeeRecipient\"", "\"fresh\":1,\"suggestedFeeRecipient\"")
                    : call));
    await().atMost(TIMEOUT).until(() -> sequencer.alarms().contains("UnknownFork"));

    var xt = PingPongXts.next(rollup);
    var instance = publisher.start(xt, PingPongXts.planOf(xt, rollup));
    pay();
    pay();

    assertThat(publisher.vote(instance, new VoteNumber(1)).ballot())
        .isInstanceOf(Ballot.Abort.class);
    assertThat(sequencer.service().health("progress").reason())
        .contains("the payload attribute fresh");
    assertThat(sequencer.call(AnnouncedBlock.METHOD).at("/error/message").asString())
        .contains("upgrade the sequencer");
    publisher.abort(xt, instance);
    isActive.set(false);
    sequencer.awaitInSync();
    rollup.awaitBlocks(2);
  }

  /** Passes op-node's calls to the sequencer with a change, and returns its own address. */
  private URI relay(UnaryOperator<String> change) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var call = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            var token = requireNonNull(exchange.getRequestHeaders().getFirst("Authorization"));
            var response =
                new RawHttp(port.http()).with("Authorization", token).post("/", change.apply(call));
            exchange.sendResponseHeaders(response.status(), 0);
            exchange.getResponseBody().write(response.text().getBytes(UTF_8));
          }
        });
    server.start();
    network.<AutoCloseable>closing(() -> server.stop(0));
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Test
  @Order(12)
  void holdsItsBlockWithoutADecisionAndSaysWhyUntilItIsForced() {
    var xt = PingPongXts.next(rollup);
    var vote = publisher.startAndAwaitVote(xt, rollup);
    var height = rollup.height();

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(sequencer.service().health("progress").reason())
                .contains("last block is", "the partner responds on xT " + xt.id()));
    assertThat(sequencer.alarms()).contains("BlockLate");
    assertThat(rollup.height()).isEqualTo(height);

    sequencer.api().switchMode(new ModeRequest("off", true));
    pay();

    publisher.abort(xt, vote.instance());
    ask("on");
    sequencer.awaitInSync();
    rollup.awaitBlocks(2);
  }

  @Test
  @Order(13)
  void deliversWhatItOwesBeforeItStopsAndThenNeedsNoKafka() {
    var xt = PingPongXts.next(rollup);
    publisher.commit(xt, publisher.startAndAwaitVote(xt, rollup));

    sequencer.close();

    var leg = Keccak256.hash(xt.transactionsOn(rollup.chain()).getFirst()).toString();
    var receipt = rollup.client().read("eth_getTransactionReceipt", leg);
    sequencer = start(WITHOUT_KAFKA);
    assertThat(receipt.path("status").asString("none")).isEqualTo("0x1");
    pay();
  }

  @Test
  @Order(14)
  void keepsALeakedCoordinatorsKeyOutOfTheClientsOwnBlockAlsoWhileItStarts() {
    var stolen = new KeyThief(rollup).callToItself();
    rollup.client().submit(stolen);
    pay();

    sequencer.close();
    sequencer = start(WITHOUT_KAFKA);
    pay();

    var hash = Keccak256.hash(stolen).toString();
    assertThat(rollup.client().read("eth_getTransactionByHash", hash).path("blockHash").isNull())
        .as("it still waits in the mempool")
        .isTrue();
  }

  @Test
  @Order(15)
  void aProcessThatHasLostItsDiskGivesNoBlockWithoutKafkaUntilItIsForced() throws IOException {
    sequencer.close();
    Files.delete(modeFile);
    Files.delete(modeFile.resolveSibling("restart-note"));
    var height = rollup.height();

    sequencer = start(WITHOUT_KAFKA);

    await().atMost(TIMEOUT).until(() -> sequencer.alarms().contains("BlockLate"));
    assertThat(sequencer.report().outOfSync().orElse("")).contains("mode off --force");
    assertThat(rollup.height())
        .as("op-node may have had one block in hand")
        .isLessThanOrEqualTo(height + 1);
    sequencer.api().switchMode(new ModeRequest("off", true));
    pay();
  }

  @Test
  @Order(16)
  void aSequencerWithoutTheSettingsForOpNodeBuildsNothing() {
    try (var mistaken = RunningSequencer.start(network, rollup)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(mistaken.report().outOfSync().orElse(""))
                  .contains("set superblock.sequencer.op-stack.port"));
    }
  }

  @Test
  @Order(17)
  void saysThatBlocksStandStillAlsoInTheModeOffAndStaysReady() {
    ask("off");
    chain.node().process().stop();

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(sequencer.service().health("progress").reason())
                .containsPattern("last block is \\d+ s old"));
    assertThat(sequencer.service().isReady()).isTrue();
  }

  private RunningSequencer start(Map<String, ?> different) {
    var settings = new HashMap<String, Object>(different);
    settings.put("superblock.sequencer.op-stack.port", port.number());
    settings.put("superblock.sequencer.data-dir", modeFile.getParent());
    settings.put("superblock.sequencer.op-stack.op-node", chain.node().rpc());
    settings.put("superblock.sequencer.min-tip", LOWEST_TIP);
    settings.put("superblock.network.min-l1-depth", "0s");
    return RunningSequencer.start(network, rollup, settings);
  }

  private SequencerClaim lastClaim() {
    return network.read(Topic.VOTE).stream()
        .flatMap(
            it -> it.message() instanceof SequencerClaim claim ? Stream.of(claim) : Stream.empty())
        .toList()
        .getLast();
  }

  private void pay() {
    var payment = sequencer.send(rollup.pay(TestRollup.BOB, TestRollup.ALICE.address()));
    await().atMost(TIMEOUT).until(() -> sequencer.isMined(payment));
  }

  private ModeReport ask(String mode) {
    return sequencer.api().switchMode(new ModeRequest(mode, null));
  }
}
