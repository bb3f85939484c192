package network.superblock.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegistryContract;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

/** A rollup on a real geth, and a second geth that executes its blocks before they count. */
@Timeout(300)
@Tag("acceptance")
class VerifyingClientIT {

  private static final ChainId CHAIN = new ChainId(77777);
  private static final Genesis GENESIS =
      Genesis.of(CHAIN.value()).at(SyntheticBlock.SCHEDULE.genesis());
  private static final Address FEE_RECIPIENT = Address.fromHex("fe".repeat(20));

  /** The genesis funds this account. It deploys the mailbox, coordinates it and signs the leg. */
  private static final SigningKey KEY =
      SigningKey.fromHex("ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80");

  private static final Address MAILBOX = MailboxContract.address(TestL1.OWNER);

  private final Geth builder = start();
  private final Geth verifier = start();

  private static Geth start() {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    return Geth.start(GethOptions.of(GENESIS));
  }

  @AfterEach
  void stop() {
    builder.close();
    verifier.close();
  }

  /** One history: each part needs what the part before has left. */
  @Test
  void onlyWhatTheClientHasExecutedCounts() {
    var rollup = new TestRollup(CHAIN, genesis(), MAILBOX);
    // geth refuses an Engine API token whose time is not its own.
    try (var network = TestNetwork.start().inRealTime(TestPublisher.SCHEDULE)) {
      var store = new TestStore(network, rollup);
      var verdicts = store.verdicts;
      var alone = TestStore.atWork(store.replica("a").start());
      store.publisher.open();

      var client = client(alone);
      var first = adopt(client);
      store.submit(first);
      assertThat(verdicts.on(first))
          .asInstanceOf(type(Accepted.class))
          .returns(CheckedBy.EVIDENCE, Accepted::checkedBy);
      var health = healthOf(RunningService.of(alone));
      assertThat(health).contains("\"77777\":{\"required\":false,\"state\":\"NOT_CONFIGURED\"");

      // Once the owner takes the waiver back, blocks wait for a client.
      store.l1.callAsOwner(RegistryContract.waiveVerification(CHAIN, false));
      store.l1.mine(2);
      var registry = alone.getBean(RegistryReader.class);
      await().atMost(TestNetwork.TIMEOUT).until(() -> registry.finalized().mustBeVerified(CHAIN));
      var second = adopt(client);
      store.submit(second);
      var waiting = RunningService.of(alone);
      await()
          .atMost(TestNetwork.TIMEOUT)
          .untilAsserted(() ->
              assertThat(waiting.prometheus())
                  .containsPattern("superblock_verifying_client_unresponsive.*77777.* 1.0"));
      RecordedMetrics.assertRaises("VerifyingClientUnresponsive", waiting.base());
      assertThat(healthOf(waiting)).contains("the registry demands a verifying client");
      alone.close();

      // The client is new: the store gives it the blocks that it lacks.
      var verified = store.replica("a").setAll(settings(verifier)).start();
      client = client(verified);
      assertThat(verdicts.on(second))
          .asInstanceOf(type(Accepted.class))
          .returns(CheckedBy.VERIFYING_CLIENT, Accepted::checkedBy);

      var empty = build(client, FEE_RECIPIENT, List.of());
      var lie =
          message(withState(empty, Hash32.fromHex("ba".repeat(32))), List.of(), BlockEvidence.NONE);
      store.submit(lie);
      assertThat(verdicts.on(lie))
          .asInstanceOf(type(Rejected.class))
          .returns("invalid_execution", Rejected::reason);
      var service = RunningService.of(verified);
      RecordedMetrics.assertRaises("ExecutionDisputed", service.base());
      assertThat(healthOf(service)).contains("\"required\":true,\"state\":\"WORKING\"");

      verifier.node().stop();
      var third = adopt(client);
      store.submit(third);
      await()
          .atMost(TestNetwork.TIMEOUT)
          .until(() -> healthOf(service).contains("\"state\":\"FAILING\""));
      verifier.node().start();
      assertThat(verdicts.on(third)).isInstanceOf(Accepted.class);

      var permit = TestL1.OWNER_KEY.sign(MailboxContract.permitHash(CHAIN, KEY.address()));
      var withMailbox =
          adopt(
              client,
              sign(
                  0,
                  Optional.of(Create2Deployer.ADDRESS),
                  MailboxContract.deployment(TestL1.OWNER)),
              sign(
                  1,
                  Optional.of(MAILBOX),
                  MailboxContract.activate(KEY.address(), permit.bytes())));
      store.submit(withMailbox);
      assertThat(verdicts.on(withMailbox)).isInstanceOf(Accepted.class);

      var next = adopt(client);
      verified.close();
      asksForASnapshotBeyondTheRetention(store, next);
      store.replica("a").setAll(settings(verifier)).start();
      assertThat(verdicts.on(next)).isInstanceOf(Accepted.class);

      refusesACandidateWithAnInventedBalance(client, store);
    }
  }

  /** The client has lost its disk, and the store no longer has block 1. */
  private static void asksForASnapshotBeyondTheRetention(TestStore store, L2Block next) {
    new PostgresAdmin(store.network.database())
        .inside("DELETE FROM block_store_service.block WHERE number = 1");
    try (var empty = start();
        var replica = store.replica("a").setAll(settings(empty)).start()) {
      var service = RunningService.of(replica);
      store.submit(next);

      TestStore.eventually(
          () -> assertThat(healthOf(service)).contains("it needs block 1", "from a snapshot"));
    }
  }

  /**
   * The forged state gives the tips to another account. All its proofs hold, so only a client can
   * tell.
   */
  private static void refusesACandidateWithAnInventedBalance(
      ExecutionClient client, TestStore store) {
    var verdicts = store.verdicts;
    var call = unsigned(3, Optional.of(KEY.address()), Bytes.EMPTY);
    var xt =
        new XtBuilder(TestNetwork.ID, MAILBOX, client.head().timestamp().plusSeconds(600))
            .add(CHAIN, KEY, call)
            .add(SyntheticBlock.PEER, KEY, call)
            .sign();
    var leg = xt.transactionsOn(CHAIN).getFirst();
    var begin =
        MailboxContract.begin(
            client.head().number().next(), xt.id(), Set.of(SyntheticBlock.PEER), List.of());
    var top =
        List.of(
            sign(2, Optional.of(MAILBOX), begin),
            leg,
            sign(4, Optional.of(MAILBOX), MailboxContract.end()));
    var honest = build(client, FEE_RECIPIENT, top);
    var richer = build(client, Address.fromHex("ba".repeat(20)), top);
    var instance = store.publisher.start(xt);

    var forged =
        message(
            withState(honest, richer.header().stateRoot()),
            List.of(xt.id()),
            evidence(client, richer));
    store.vote(instance, 1, forged);
    assertThat(verdicts.on(forged))
        .asInstanceOf(type(Rejected.class))
        .returns("invalid_execution", Rejected::reason);

    var candidate = message(honest.block(), List.of(xt.id()), evidence(client, honest));
    store.vote(instance, 2, candidate);
    assertThat(verdicts.on(candidate))
        .asInstanceOf(type(CandidateAccepted.class))
        .returns(CheckedBy.VERIFYING_CLIENT, CandidateAccepted::checkedBy);
  }

  private static BlockEvidence evidence(ExecutionClient client, Payload block) {
    assertThat(client.execute(block)).isInstanceOf(PayloadStatus.Valid.class);
    var slots = MailboxLayout.provenSlots(new TreeSet<>(List.of(SyntheticBlock.PEER)));
    var proof = client.prove(block, MAILBOX, List.copyOf(slots));
    return new BlockEvidence(client.receipts(block), proof.account(), proof.slots());
  }

  private static Bytes sign(long nonce, Optional<Address> to, Bytes data) {
    return SignedTransaction.sign(unsigned(nonce, to, data), KEY, CHAIN).raw();
  }

  private static Transaction unsigned(long nonce, Optional<Address> to, Bytes data) {
    return new Transaction(
        Transaction.Type.DYNAMIC_FEE,
        nonce,
        5_000_000,
        Wei.of(5_000_000_000L),
        Wei.of(1_000_000),
        to,
        Wei.ZERO,
        data,
        List.of());
  }

  private static String healthOf(RunningService store) {
    return store.health("verifyingClients").details().toString();
  }

  private static Map<String, String> settings(Geth verifier) {
    var client = "block-store.verifying-clients.77777.";
    return Map.of(
        client + "engine",
        verifier.engine().toString(),
        client + "jwt-secret-file",
        verifier.jwtSecret().toString());
  }

  /** The rollup's own client, by the means that the store has for its verifying clients. */
  private ExecutionClient client(ConfigurableApplicationContext store) {
    var guard = store.getBean(CallGuardFactory.class).create("builder");
    var timeout = Duration.ofSeconds(10);
    var token = EngineToken.of(builder.jwtSecret(), InstantSource.system());
    var size = 16 << 20;
    return new GethClient(
        new JsonRpcClient(builder.engine(), timeout, size, guard, token),
        new JsonRpcClient(builder.node().rpc(), timeout, size, guard),
        CHAIN);
  }

  private ChainHead genesis() {
    var genesis = JsonRpcClient.of(builder.node().rpc()).call("eth_getBlockByNumber", "0x0", false);
    var hash = Hash32.fromHex(genesis.get("hash").asString());
    return new ChainHead(
        new BlockNumber(0), hash, SyntheticBlock.SCHEDULE.genesis(), MailboxRoots.EMPTY);
  }

  private static L2Block adopt(ExecutionClient client, Bytes... transactions) {
    var built = build(client, FEE_RECIPIENT, List.of(transactions));
    assertThat(client.adopt(built)).isInstanceOf(PayloadStatus.Valid.class);
    return message(
        built.block(), List.of(), new BlockEvidence(client.receipts(built), List.of(), List.of()));
  }

  private static Payload build(
      ExecutionClient client, Address feeRecipient, List<Bytes> transactions) {
    var head = client.head();
    var next = BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), feeRecipient);
    return assertThat(client.build(next, transactions))
        .asInstanceOf(type(BuildResult.Built.class))
        .actual()
        .payload();
  }

  private static EthereumBlock withState(Payload honest, Hash32 stateRoot) {
    var header = honest.header();
    var invented =
        new BlockHeader(
            header.parentHash(),
            header.feeRecipient(),
            stateRoot,
            header.transactionsRoot(),
            header.receiptsRoot(),
            header.logsBloom(),
            header.difficulty(),
            header.number(),
            header.gasLimit(),
            header.gasUsed(),
            header.timestamp(),
            header.extraData(),
            header.randomness(),
            header.nonce(),
            header.baseFee(),
            header.withdrawalsRoot(),
            header.blobGasUsed(),
            header.excessBlobGas(),
            header.parentBeaconBlockRoot(),
            header.requestsHash());
    return new EthereumBlock(invented, honest.block().transactions());
  }

  private static L2Block message(EthereumBlock block, List<XtId> xts, BlockEvidence evidence) {
    var header = block.header();
    return new L2Block(
        TestPublisher.SCHEDULE.slotAt(header.timestamp()),
        CHAIN,
        header.number(),
        header.hash(),
        header.parentHash(),
        xts,
        block.encoded(),
        List.of(),
        evidence);
  }
}
