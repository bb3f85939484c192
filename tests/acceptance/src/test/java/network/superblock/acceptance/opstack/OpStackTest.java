package network.superblock.acceptance.opstack;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.opstack.OpDevnet.C;
import static network.superblock.acceptance.opstack.OpDevnet.hashOf;
import static network.superblock.acceptance.opstack.OpDevnet.rollupCommand;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.contracts.RelayContract;
import network.superblock.devnet.chain.ChainClient;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs xTs and faults on one network with OP rollups. Finality takes half a minute, so the tests
 * share that wait: at the end each xT must be final, and L1 alone must give the same chains.
 */
@WholeNetwork
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpStackTest {
  private static final long GAS = 1_000_000;

  /** Creates a contract that reverts if the block's number is above the first word of its input. */
  private static final Bytes DEADLINE = Bytes.fromHex("0x6b5f354311600857005b5f5ffd5f52600c6014f3");

  private final List<XtRequest> committed = new ArrayList<>();
  private OpDevnet network;
  private SequencerProcess sequencerOfA;

  @BeforeAll
  @Timeout(600)
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    network = OpDevnet.startIn(data);
    sequencerOfA = new SequencerProcess(network.devnet(), A, data);
    sequencerOfA.awaitInStep();
  }

  @AfterAll
  @Timeout(600)
  void everyXtIsFinalAndL1GivesTheSameChains() {
    try (var running = network;
        var _ = sequencerOfA) {
      if (running != null) {
        running.assertL1GivesTheSameChain(A);
        running.assertL1GivesTheSameChain(B);
        committed.forEach(xt -> running.queue().finalized(xt.id()));
        assertThat(running.suspendedPairs()).isEmpty();
      }
    }
  }

  @Test
  void anXtIsFinalOnlyWhenBothRollupsHaveFinalizedItsBlocks() {
    network.chain(B).batcher().stop();
    var xt = submit(Demo.PINGPONG, A, B);
    try {
      network.queue().reached(xt.id(), "PUBLISHED");
      var finalOnL1 = network.l1().blockNumber().longValue() + OpDevnet.OPEN_L1_BLOCKS + 2;
      Await.within(LIMIT).until(() -> network.l1().blockNumber().longValue() > finalOnL1);
      assertThat(network.queue().report(xt.id()).get("status").asString()).isEqualTo("PUBLISHED");
    } finally {
      network.chain(B).batcher().start();
    }

    network.queue().finalized(xt.id());

    for (var id : List.of(A, B)) {
      assertThat(network.chain(id).node().finalizedHead().number().value())
          .isGreaterThanOrEqualTo(network.awaitMined(xt, id));
    }
  }

  @Test
  void anXtRunsBetweenAnOpRollupAndOneOnOurOwnClock() {
    network.awaitMined(submit(Demo.BRIDGE, B, C), B);
  }

  @Test
  void aChainWithHistoryJoinsTakesPartAndLeavesWithoutReplacingABlock() throws IOException {
    var live = new LiveChain(network);
    live.pay();
    live.putTheSequencerInBetween();
    live.pay();
    assertThat(live.mode("")).contains("The mode is observe");

    live.join();
    live.pay();
    live.mode("on");
    var xt = network.queue().submitOnceItsRollupsAreKnown(live.signPingPongWithA());
    live.pay();
    network.queue().finalized(xt);

    live.leave();
    live.pay();
    live.assertNoBlockWasReplaced();
  }

  @Test
  void aSequencerThatIsKilledAfterTheCommitIncludesTheXt() throws IOException {
    survives("sequencer.read.Decided", "halt");
  }

  @Test
  void aDecisionThatComesTwoBlocksLateIsPutBack() {
    decidesLate(2);
  }

  @Test
  void anL1ReorgCostsNoLegItsNonce() {
    var xt = submit(Demo.PINGPONG, A, B);
    var height = BigInteger.valueOf(network.awaitMined(xt, A));
    network.awaitMined(xt, B);
    var replaced = network.client(A).blockAt(height);

    OpChain.reorgL1(OpDevnet.OPEN_L1_BLOCKS, List.of(network.chain(A), network.chain(B)));

    Await.within(LIMIT)
        .alias("op-node replaces the xT's block")
        .ignoreExceptions()
        .until(() -> !network.client(A).blockAt(height).equals(replaced));
    network.awaitMined(xt, A);
    network.awaitMined(xt, B);
    commitsAnXt();
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "sequencer.sending.Vote, halt",
    "sequencer.sent.Vote, halt",
    "sequencer.sent.Vote, pause",
    "sequencer.read.Decided, pause"
  })
  void survives(String point, String action) throws IOException {
    sequencerOfA.arm(point, action);
    var xt = submit(Demo.PINGPONG, A, B);
    sequencerOfA.awaitReached(point);
    if (action.equals("pause")) {
      network.awaitBlocks(B, 3);
      sequencerOfA.release(point);
    }

    network.awaitMined(xt, A);
    network.awaitMined(xt, B);
    sequencerOfA.awaitInStep();
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(ints = {5, 30})
  void decidesLate(int blocks) {
    var xt = network.demos().sign(Demo.PINGPONG, network.nextUser(), A, B);
    var client = network.client(A);
    network
        .devnet()
        .infrastructure()
        .withoutDecisions(() -> {
          commit(xt);
          network.awaitBlocks(A, blocks);
          var stranger = Optional.of(Accounts.l1Publisher().address());
          client.transact(network.nextUser(), stranger, Bytes.EMPTY, GAS);
          assertThat(client.blockOf(hashOf(xt.transactionsOn(A).getFirst()))).isEmpty();
        });

    network.awaitMined(xt, A);
    network.awaitMined(xt, B);
  }

  @Test
  @Tag("nightly")
  void anXtThatCannotBePutBackSuspendsOnlyItsPairUntilTheAdminsResumeIt() {
    var created = network.client(A).transact(network.nextUser(), Optional.empty(), DEADLINE, GAS);
    var lastBlock = network.height(A) + 5;
    var xt = expiringAt(lastBlock, Address.fromHex(created.getContractAddress()));
    network
        .devnet()
        .infrastructure()
        .withoutDecisions(() -> {
          network.queue().submit(xt);
          network.queue().reached(xt.id(), "COMMITTED");
          Await.within(LIMIT).until(() -> network.height(A) > lastBlock);
        });

    network.queue().reached(xt.id(), "BROKEN");
    Await.within(LIMIT).until(() -> network.suspendedPairs().size() == 1);
    network.queue().finalized(submit(Demo.PINGPONG, A, C).id());

    for (var pair : List.of(List.of(A, B), List.of(B, A))) {
      rollupCommand(
          0,
          "resume --partner %s --node %s --key-file %s --url %s"
              .formatted(
                  pair.getLast(),
                  network.chain(pair.getFirst()).client().node().rpc(),
                  network.keyFile(Accounts.owner()),
                  network.devnet().endpoints().console()));
    }
    Await.within(LIMIT).until(() -> network.suspendedPairs().isEmpty());
    commitsAnXt();
  }

  @Test
  @Tag("nightly")
  void opNodeIsPointedAtTheClientWithoutWarningAndLaterAtUsAgain() {
    var chain = network.chain(B);
    commitsAnXt();

    chain.node().pointAt(chain.client().engine());
    network.awaitBlocks(B, 5);
    chain
        .node()
        .pointAt(network.devnet().plan().proxy(network.devnet().facts().rollups().get(1)).http());

    commitsAnXt();
  }

  @Test
  @Tag("nightly")
  void opGethIsKilledRightAfterAnXt() {
    var xt = submit(Demo.PINGPONG, A, B);
    network.awaitMined(xt, B);

    network.chain(B).client().node().kill();
    network.chain(B).client().node().awaitAnswer();

    network.awaitMined(xt, B);
    commitsAnXt();
  }

  @Test
  @Tag("nightly")
  void aDepositArrivesInABlockWithATop() {
    Await.within(LIMIT)
        .until(() -> {
          network.chain(A).deposit(Accounts.owner().address(), Wei.of(1), GAS, Bytes.EMPTY);
          var height = network.awaitMined(submit(Demo.PINGPONG, A, B), A);
          var block =
              network.client(A).control("eth_getBlockByNumber", "0x%x".formatted(height), true);
          return block.at("/transactions/1/type").asString().equals("0x7e");
        });
  }

  private XtRequest expiringAt(long lastBlock, Address deadline) {
    var user = network.nextUser();
    var relay = ChainSetup.ON_ROLLUPS.relay();
    var labels = List.of(Bytes.of((byte) 1));
    var onA = network.client(A).nonceOf(user.address());
    var onB = network.client(B).nonceOf(user.address());
    var send = RelayContract.send(B, relay, Hash32.ZERO, labels, Bytes.EMPTY);
    var receive = RelayContract.receiveAll(A, relay, Hash32.ZERO, labels);
    var limit = AbiWord.of(lastBlock).bytes();
    var key = user.signingKey();
    return network
        .demos()
        .newXt()
        .add(A, key, ChainClient.unsigned(onA, Optional.of(deadline), limit, GAS))
        .add(A, key, ChainClient.unsigned(onA.add(BigInteger.ONE), Optional.of(relay), send, GAS))
        .add(B, key, ChainClient.unsigned(onB, Optional.of(relay), receive, GAS))
        .sign();
  }

  private void commitsAnXt() {
    var xt = submit(Demo.PINGPONG, A, B);
    network.awaitMined(xt, A);
    network.awaitMined(xt, B);
  }

  private void commit(XtRequest xt) {
    network.queue().submit(xt);
    committed.add(xt);
    network.queue().reached(xt.id(), "COMMITTED");
  }

  private XtRequest submit(Demo demo, ChainId from, ChainId to) {
    var xt = network.demos().sign(demo, network.nextUser(), from, to);
    network.queue().submit(xt);
    committed.add(xt);
    return xt;
  }
}
