package network.superblock.acceptance.opstack;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.sleep;
import static network.superblock.acceptance.opstack.OpDevnet.C;
import static network.superblock.acceptance.opstack.OpDevnet.hashOf;
import static network.superblock.acceptance.opstack.OpDevnet.rollupCommand;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.BROKEN;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.TestDevnet;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.bench.attacks.Bytecode;
import network.superblock.bench.attacks.FreshKeys;
import network.superblock.bench.attacks.HostileInput;
import network.superblock.client.XtSigner;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.opstack.OpClientProgram;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the rarer faults and the attacks on a network with OP rollups. */
@Tag("nightly")
class OpFaultsIT extends OnOpDevnet {
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);

  /** This contract reverts if the block's number is above its argument. */
  private static final Bytes DEADLINE = Bytes.fromHex("0x5f354311600857005b5f5ffd");

  /**
   * A call with data makes this contract remember the block's number. A call without data burns its
   * gas on ecrecover if it comes in that block.
   */
  private static final Bytes AMBUSH =
      Bytes.fromHex(
          "0x36602a575f544314600c57005b601b602052600160405260016060525b5f5f60805f60015afa50601c56"
              + "5b435f55");

  /** This code maps a point to the curve BLS12-381 for ever, which is the slowest gas. */
  private static final Bytes SLOWEST_CODE = Bytes.fromHex("5b5f5f60405f60105afa505f56");

  @Override
  XtRequest submit(Demo demo, ChainId from, ChainId to) {
    return submitGreedily(network.demos().sign(demo, network.nextUser(), from, to));
  }

  /** Follows docs/rollups/repair.md. */
  @Test
  void anXtThatCannotBeRestoredSuspendsOnlyItsPairUntilTheAdminsResumeIt() {
    // A new chain first catches up with the clock, and would pass the deadline too soon.
    commitsAnXt();
    Await.within(LIMIT)
        .until(() ->
            network.client(A).timestampOf(network.height(A)).plusSeconds(2).isAfter(Instant.now()));
    var deadline = deployOnA(DEADLINE);
    var user = network.nextUser();
    // GOLD would not do, because the bridge has locked some for the reserves.
    var creation =
        TokenContract.creation("Tin", "TIN", MAILBOX, user.address(), BigInteger.valueOf(20));
    var token =
        user.transact(network.client(A), Optional.empty(), creation, 4_000_000)
            .created()
            .orElseThrow();
    user.transact(
        network.client(A), Optional.of(token), TokenContract.approve(BRIDGE, BigInteger.TEN), GAS);
    var lastBlock = network.height(A) + 8;
    var xt = firstMove(user, token, deadline, lastBlock);
    var mode = "mode --sequencer %s ".formatted(network.sequencer(A));
    sequencerOfA.pauseAt("sequencer.read.PreCommit");
    network.waitFor(network.submit(xt), COMMITTED);
    sequencerOfA.signal("KILL");
    sequencerOfA.release("sequencer.read.PreCommit");

    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withoutDecisions(
            A,
            () -> {
              // A new process does not ask the partner, so it cannot learn of the commit.
              sequencerOfA.restart();
              Await.within(LIMIT).ignoreExceptions().untilAsserted(sequencerOfA::status);
              rollupCommand(0, mode + "off --force");
              Await.within(LIMIT).until(() -> network.height(A) > lastBlock);
            });
    rollupCommand(0, mode + "on");

    network.waitFor(xt.id(), BROKEN);
    var doctor = "doctor --verbose --url " + network.devnet().endpoints().console();
    assertThat(OpDevnet.command(1, doctor)).contains("BAD  xT " + xt.id() + " is BROKEN");
    Await.within(LIMIT).until(() -> network.slots().suspendedPairs().size() == 1);
    assertThat(OpDevnet.command(1, doctor)).contains("are a suspended pair", "reports DOWN: pairs");
    assertThat(verdictCounters()).containsPattern("verdict=\"broken\".* [1-9]");
    RecordedMetrics.assertRaises("XtBroken", network.devnet().endpoints().blockStoreService());
    RecordedMetrics.assertRaises("PairSuspended", network.devnet().endpoints().slotService());
    network.finalized(submit(Demo.PINGPONG, A, C).id());

    var at = network.devnet().endpoints();
    var audit =
        "audit --l1 %s --settlement %s --lag-timeout 10s --rollup %s %s %s"
            .formatted(
                at.l1(),
                TestDevnet.ON_L1.settlement(),
                network.sequencer(A),
                network.sequencer(B),
                network.sequencer(C));
    assertThat(OpDevnet.command(1, audit))
        .contains(xt.id().toString())
        .contains("deficit: Token %s of rollup %s has a deficit of 10 ".formatted(token, A));
    var onA =
        " --token %s --node %s --url %s --key-file "
            .formatted(token, network.sequencer(A), at.console());
    var payer = network.keyFile(user);
    rollupCommand(0, "fill --amount 10 --partner-node " + network.sequencer(B) + onA + payer);
    assertThat(OpDevnet.command(1, audit)).doesNotContain("deficit", "surplus");

    for (var pair : List.of(List.of(A, B), List.of(B, A))) {
      rollupCommand(
          0,
          "reset-roots --partner %s --node %s --key-file %s --url %s"
              .formatted(
                  pair.getLast(),
                  network.chain(pair.getFirst()).client().node().rpc(),
                  network.keyFile(Accounts.owner()),
                  network.devnet().endpoints().console()));
    }
    Await.within(LIMIT).until(() -> network.slots().suspendedPairs().isEmpty());
    commitsAnXt();
    assertThat(OpDevnet.command(0, doctor + " --wait 1m"))
        .contains(
            "stops no pair any more", "WARN the bridge of rollup %s locks 10 of".formatted(A));
    var limit = "limit --per-hour 10 --partner " + B + onA;
    assertThat(rollupCommand(1, limit + payer)).contains("only the admin");
    rollupCommand(0, limit + network.keyFile(Accounts.owner()));
    assertThat(OpDevnet.command(0, doctor + " --wait 1m"))
        .doesNotContain("WARN the bridge of rollup " + A);
    assertThat(bringHome(user, token)).isEqualTo(10);
    assertThat(OpDevnet.command(0, audit)).doesNotContain("deficit", "surplus");
  }

  /** Signs an xT that takes ten tokens from A to B, and fails on A after {@code lastBlock}. */
  private XtRequest firstMove(DevKey user, Address token, Address deadline, long lastBlock) {
    var onA = network.client(A).nextNonce(user.address());
    var onB = network.client(B).nextNonce(user.address());
    var send = BridgeContract.send(B, token, BigInteger.TEN, user.address());
    var router = Optional.of(CallRouterContract.address(MAILBOX));
    var key = user.signingKey();
    return network
        .demos()
        .newXt()
        .add(
            A, key, DevKey.unsigned(onA, Optional.of(deadline), AbiWord.of(lastBlock).bytes(), GAS))
        .add(A, key, DevKey.unsigned(onA + 1, Optional.of(BRIDGE), send, GAS))
        .add(B, key, DevKey.unsigned(onB, router, CallRouterContract.serve(List.of(A, A)), GAS))
        .sign();
  }

  /** Sends the ten wrappers to a new account on A, and returns what it has got. */
  private BigInteger bringHome(DevKey user, Address token) {
    var receiver = DevKey.named("the last holder").address();
    var wrapper = network.client(B).read(BRIDGE, BridgeContract.wrapperOf(A, token));
    var send = BridgeContract.send(A, wrapper, BigInteger.TEN, receiver);
    var calls = UnsignedXt.of(B, UnsignedXt.UnsignedCall.of(user.address(), BRIDGE, send));
    var signer = new XtSigner(MAILBOX, List.of(user.signingKey()), Instant::now);
    awaitMined(submit(signer.sign(calls, network.queue().xts().prepare(calls))));
    return network.client(A).read(token, TokenContract.balanceOf(receiver));
  }

  @Test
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
  void aDepositArrivesInABlockWithATop() {
    Await.within(LIMIT)
        .until(() -> {
          network.chain(A).deposit(Accounts.owner().address(), Wei.of(1), GAS, Bytes.EMPTY);
          var height = network.awaitMined(submit(Demo.PINGPONG, A, B), A);
          var block =
              network.client(A).call("eth_getBlockByNumber", "0x%x".formatted(height), true);
          return block.at("/transactions/1/type").asString().equals("0x7e");
        });
  }

  @Test
  void theBeginOfAReleasedCandidateIsNeverMinedFromTheMempool() throws MalformedRlpException {
    var xt = guardedBy(Accounts.owner().address(), 0, network.nextUser(), false);
    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withoutDecisions(
            A,
            () -> {
              network.waitFor(network.submit(xt), ABORTED);
              network.candidateOfA(xt);
            });
    var all = EthereumBlock.decode(network.candidateOfA(xt).block()).transactions();
    var top = all.subList(Deposit.countIn(all), all.size());
    var client = network.client(A);
    network.awaitBlocks(A, 1);

    // A begin has no tip, so op-geth takes it only if its operator has allowed that.
    if (network.chain(A).program() == OpClientProgram.OP_GETH) {
      assertThatThrownBy(() -> client.send(top.getFirst())).hasMessageContaining("below minimum");
      client.call("miner_setGasPrice", "0x0");
    }
    client.send(top.getFirst());

    network.awaitBlocks(A, 3);
    commitsAnXt();
    assertThat(client.blockOf(hashOf(top.getFirst()))).isEmpty();
  }

  @Test
  void aRewindBelowTheFinalizedBlockTakesNoFinalXtBack() {
    var xt = submit(Demo.PINGPONG, A, B);
    network.finalized(xt.id());
    var client = network.client(A);
    var height = network.awaitMined(xt, A);
    var dropped = network.lastStoredBlock(A).hash();

    network.sendAsSequencerOfA(new RewindReport(A, client.blockAt(height - 1), dropped));

    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(verdictCounters()).containsPattern("reason=\"below_finalized\".* [1-9]"));
    RecordedMetrics.assertRaises("RewindRefused", network.devnet().endpoints().blockStoreService());
    assertThat(network.storedBlock(A, height).hash()).isEqualTo(client.blockAt(height).hash());
    commitsAnXt();
  }

  /** An OP rollup takes no blob transactions. */
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"NOTHING", "BLOBS"})
  void aHostileInputMakesNoBlockLate(HostileInput input) throws IOException, InterruptedException {
    var keys = FreshKeys.funded(250, List.of(network.client(A), network.client(B)));
    var blocks = BlockCount.start(network.sequencer(A));
    var alarms = sequencerOfA.status().alarms();

    input.fillMempool(entrancesOfA(keys));
    var entrances =
        new HostileInput.Network(
            network.sequencer(A),
            network.queue().xts(),
            leg -> HostileInput.xt(network.demos(), keys, leg));
    input.attack(entrances, Duration.ofSeconds(6));

    commitsAnXt();
    blocks.assertOnTime();
    assertThat(sequencerOfA.status().alarms()).isEqualTo(alarms);
  }

  @Test
  void aTransactionThatBurnsItsGasOnlyBehindATopMakesNoBlockLate() {
    var ambush = deployOnA(AMBUSH);
    var client = network.client(A);
    var blocks = BlockCount.start(network.sequencer(A));
    var alarms = sequencerOfA.status().alarms();

    Await.within(LIMIT)
        .alias("the transaction is in the mempool in time for the xT's block")
        .until(() -> {
          var xt = submit(guardedBy(ambush, 0, network.nextUser(), true));
          var user = network.nextUser();
          var nonce = client.nextNonce(user.address());
          // A fast machine burns one block's gas within the dry run's limit, but not that of eight.
          var slow =
              LongStream.range(nonce, nonce + 8)
                  .mapToObj(it ->
                      user.sign(client.chain(), it, Optional.of(ambush), Bytes.EMPTY, 45 * GAS))
                  .toList();
          network.waitFor(xt.id(), COMMITTED);
          slow.reversed().forEach(client::send);
          var sent = Instant.now();
          var height = network.awaitMined(xt, A);
          assertThat(client.awaitSuccess(hashOf(slow.getFirst())).height()).isGreaterThan(height);
          return sent.plusMillis(600).isBefore(client.timestampOf(height));
        });

    blocks.assertOnTime();
    assertThat(sequencerOfA.status().alarms()).isEqualTo(alarms);
  }

  @Test
  void aSlowBoundTransactionNeitherDelaysNorEmptiesBlocks() {
    var client = network.client(A);
    var attacker = network.nextUser();
    var nonce = client.nextNonce(attacker.address());
    var binding = new AccessListEntry(MAILBOX, List.of(Hash32.ZERO, Hash32.ZERO));
    var slow =
        DevKey.unsigned(nonce, Optional.empty(), SLOWEST_CODE, 45 * GAS)
            .withAccessList(List.of(binding));
    var blocks = BlockCount.start(network.sequencer(A));
    var alarms = sequencerOfA.status().alarms();

    var parked = client.send(SignedTransaction.sign(slow, attacker.signingKey(), A).raw());
    network.awaitBlocks(A, 3);
    network.nextUser().transact(client, Optional.empty(), Bytes.EMPTY, 3 * GAS);
    commitsAnXt();

    blocks.assertOnTime();
    assertThat(sequencerOfA.status().alarms()).isEqualTo(alarms);
    assertThat(client.blockOf(parked)).isEmpty();
    var fee = slow.feeCap().times(2);
    var replacement = Transaction.call(nonce, 21_000, fee, fee, Address.ZERO, Bytes.EMPTY);
    client.awaitSuccess(
        client.send(SignedTransaction.sign(replacement, attacker.signingKey(), A).raw()));
  }

  @Test
  void kafkaIsAwayForTwoAndAHalfMinutesAndABlockHasThousandsOfTransfers() {
    var keys = FreshKeys.funded(1, List.of(network.client(A)));
    var blocks = BlockCount.start(network.sequencer(A));

    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withoutKafka(() -> {
          sleep(Duration.ofSeconds(140));
          HostileInput.TRANSFERS.fillMempool(entrancesOfA(keys));
          sleep(Duration.ofSeconds(10));
        });

    sequencerOfA.awaitInSync();
    blocks.assertOnTime();
    commitsAnXt();
  }

  private HostileInput.RollupEndpoints entrancesOfA(FreshKeys keys) {
    var burner = deployOnA(new Bytecode().op(Bytecode.Op.INVALID).bytes());
    return new HostileInput.RollupEndpoints(
        network.demos().rollup(A), network.client(A), keys, burner);
  }

  /** The alerts that page read these. */
  private String verdictCounters() {
    return new RunningService(network.devnet().endpoints().blockStoreService())
        .prometheus()
        .lines()
        .filter(line -> line.startsWith("superblock_blocks_verdicts_total"))
        .collect(Collectors.joining("\n"));
  }
}
