package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real op-supernode activates Lagoon with interop, while the sequencer is in the mode {@code on}.
 */
@Tag("nightly")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OpInteropIT {

  private static final long CHAIN = 71_911;
  private static final Duration LAGOON_AFTER = Duration.ofSeconds(40);
  private static final Address INBOX = Address.fromHex("42" + "00".repeat(18) + "22");
  private static final Hash32 EXECUTING_MESSAGE =
      Keccak256.hash(
          Bytes.of(
              "ExecutingMessage(bytes32,(address,uint256,uint256,uint256,uint256))"
                  .getBytes(UTF_8)));

  /**
   * The fork does not install its inbox on op-geth. This code logs its input as the real one does.
   */
  private static final Bytes INBOX_CODE =
      Bytes.fromHex("60a05f5f375f7f%s60a05fa2".formatted(EXECUTING_MESSAGE.bytes().toHex()));

  private TestNetwork network;
  private OpChain chain;
  private TestRollup rollup;
  private NodeClient client;
  private RunningSequencer sequencer;

  @BeforeAll
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    assumeTrue(
        OpPrograms.ofThisProcess().has("op-supernode"), "`.ci/run nightly` builds op-supernode");
    var inbox = new GethOptions.Account(BigInteger.ZERO, 0, INBOX_CODE, new TreeMap<>());
    var options =
        OpChainOptions.of(CHAIN)
            .keptIn(folder.resolve("chain"))
            .with(new TreeMap<>(Map.of(INBOX, inbox)))
            .gasLimit(40_000_000)
            .karstAfter(Duration.ofSeconds(8))
            .lagoonAfter(LAGOON_AFTER)
            .withInterop();
    var port = Port.findFree();
    network = TestNetwork.start().inRealTime(ScriptedPublisher.longSlots());
    chain = network.closing(OpChain.start(network.closing(OpChain.startL1()), options));
    rollup = TestRollup.on(chain);
    client = new NodeClient(rollup.process().rpc());
    ScriptedPublisher.start(network).open(rollup);
    Files.writeString(folder.resolve("mode"), "on");
    sequencer =
        RunningSequencer.start(
            network,
            rollup,
            Map.of(
                "superblock.sequencer.op-stack.port",
                port.number(),
                "superblock.sequencer.op-stack.op-node",
                chain.node().rpc(),
                "superblock.sequencer.data-dir",
                folder,
                "superblock.network.min-l1-depth",
                "0s"));
    chain.node().pointAt(port.http());
  }

  @AfterAll
  void stop() {
    if (network != null) {
      network.close();
    }
  }

  @Test
  @Order(1)
  void theRollupTakesNoXtAndSaysWhy() {
    await().atMost(TestNetwork.TIMEOUT).until(() -> sequencer.alarms().contains("UnknownFork"));

    assertThat(sequencer.report().outOfSync().orElse("")).contains("Lagoon with interop");
    assertThat(sequencer.call(AnnouncedBlock.METHOD).at("/error/message").asString())
        .contains("Lagoon with interop");
  }

  @Test
  @Order(2)
  void blocksGoOnAfterTheRewindForAMessageThatNobodySent() {
    var active = client.timestampOf(0).plus(LAGOON_AFTER).plusSeconds(4);
    await()
        .atMost(LAGOON_AFTER.plus(TestNetwork.TIMEOUT))
        .until(() -> rollup.client().head().timestamp().isAfter(active));
    var height = rollup.height();
    var message =
        LongStream.of(1, height, 7, client.timestampOf(height).getEpochSecond(), CHAIN)
            .mapToObj(word -> AbiWord.of(word).bytes())
            .reduce(Bytes.EMPTY, Bytes::concat);

    var call =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            0,
            100_000,
            TestLegs.FEE,
            TestLegs.FEE,
            Optional.of(INBOX),
            Wei.ZERO,
            message,
            List.of(new AccessListEntry(INBOX, List.of(Hash32.ZERO))));
    chain.batcher().stop();

    var invalid =
        client.awaitSuccess(
            client.send(SignedTransaction.sign(call, TestRollup.ALICE, rollup.chain()).raw()));
    // op-geth keeps its last ten jobs. It would build the same block again, on which op-supernode
    // stalls.
    rollup.awaitBlocks(11);
    chain.batcher().start();

    assertThat(invalid.logs()).hasSize(1);
    var dropped = client.blockAt(invalid.height());
    await().atMost(TestNetwork.TIMEOUT).alias("the rewind").until(() -> !rollup.holds(dropped));
    var then = Instant.now();
    await()
        .atMost(TestNetwork.TIMEOUT)
        .alias("new blocks")
        .until(() -> rollup.client().head().timestamp().isAfter(then));
    assertThat(rollup.holds(dropped)).isFalse();
  }
}
