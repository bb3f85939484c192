package network.superblock.sequencer;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.anvil.AnvilClient;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.execution.opstack.OpClient;
import network.superblock.clients.execution.opstack.TestOpNode;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.contracts.RollupDeployment;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.service.clock.WallClock;
import network.superblock.testkit.TestNetwork;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** A real execution client with the project's contracts in block 1, and accounts that can pay. */
public final class TestRollup implements AutoCloseable {

  private static final Wei FEE_CAP = Wei.of(10_000_000_000L);
  private static final Wei TIP_CAP = Wei.of(4_000_000_000L);

  // The first keys of the test mnemonic, which the genesis funds.
  static final SigningKey DEPLOYER =
      key("ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80");
  static final SigningKey COORDINATOR =
      key("59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d");
  public static final SigningKey ALICE =
      key("5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a");
  public static final SigningKey BOB =
      key("7c852118294e51e653712a81e05800f419141751be58f605c371e15141b007a6");

  private final ChainId chain;
  private final EthereumNode process;
  private final ExecutionClient client;
  private final Map<String, Object> settings;
  private final RollupDeployment contracts = RollupDeployment.by(DEPLOYER.address());
  private final Map<Address, Long> nonces = new HashMap<>();
  private final Optional<TestOpNode> opNode;
  private final BlockHeader anchor;

  private TestRollup(
      ChainId chain, EthereumNode process, ExecutionClient client, Map<String, ?> settings) {
    this(chain, process, client, settings, Optional.empty());
  }

  private TestRollup(
      ChainId chain,
      EthereumNode process,
      ExecutionClient client,
      Map<String, ?> settings,
      Optional<TestOpNode> opNode) {
    this.opNode = opNode;
    this.chain = chain;
    this.process = process;
    this.client = client;
    this.settings = new HashMap<>(settings);
    this.settings.put("superblock.sequencer.node", process.rpc());
    this.settings.put("superblock.sequencer.mailbox", contracts.mailbox());
    this.settings.put("superblock.sequencer.coordinator-key", COORDINATOR.exportHex());
    this.settings.put(
        DataDirectory.SETTING, Path.of("target", "data", UUID.randomUUID().toString()));
    this.anchor = deploy();
  }

  /** Starts a rollup whose head is the last block that is due by {@code clock}. */
  public static TestRollup onAnvil(long number, InstantSource clock) {
    var chain = new ChainId(number);
    var node = EthereumNode.start(NodeOptions.l2(number).from(genesis(number, clock)));
    var client = new AnvilClient(TestNodes.client(node.rpc()), chain);
    return new TestRollup(chain, node, client, Map.of());
  }

  /** Starts a rollup in real time: geth compares the time in our tokens with its own clock. */
  static TestRollup onGeth(long number, String... overrides) {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    var chain = new ChainId(number);
    var geth = Geth.start(GethOptions.of(genesis(number, new WallClock())).overriding(overrides));
    var settings =
        Map.of(
            "superblock.sequencer.engine", geth.engine(),
            "superblock.sequencer.jwt-secret-file", geth.jwtSecret());
    return new TestRollup(chain, geth.node(), clientOf(geth), settings);
  }

  /** Starts the chain's op-node on its client, and deploys the contracts through the mempool. */
  static TestRollup on(OpChain op) {
    var geth = op.client();
    op.sequence(geth.engine());
    var token = EngineToken.of(geth.jwtSecret(), new WallClock());
    var chain = new ChainId(op.chainId());
    var client =
        new OpClient(
            TestNodes.client(geth.engine(), token, Duration.ofSeconds(30)),
            TestNodes.client(geth.node().rpc()),
            chain);
    var settings =
        Map.of(
            "superblock.sequencer.engine", geth.engine(),
            "superblock.sequencer.jwt-secret-file", geth.jwtSecret(),
            "superblock.sequencer.block-time", "2s");
    return new TestRollup(chain, geth.node(), client, settings);
  }

  /** Starts an OP rollup that makes no block by itself, for trials and simulations. */
  static TestRollup onOpStack(long number) {
    return onOpStack(OpChainOptions.of(number));
  }

  static TestRollup onOpStack(OpChainOptions options) {
    var node = TestOpNode.start(options);
    var process = node.chain().client().node();
    return new TestRollup(
        new ChainId(process.chainId()), process, node.client(), Map.of(), Optional.of(node));
  }

  TestOpNode opNode() {
    return opNode.orElseThrow();
  }

  /** Returns the next block's attributes. On an OP rollup they hold a heavy deposit that fails. */
  BlockAttributes next(Address feeRecipient) {
    if (opNode.isPresent()) {
      var stranger = Address.fromHex("de".repeat(20));
      var burning = opNode().deposit(stranger, 2 * LegBudget.GAS_USED, Bytes.fromHex("fe"));
      return opNode().plan(burning);
    }
    var head = client.head();
    return BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), feeRecipient);
  }

  static GethClient clientOf(Geth geth) {
    var token = EngineToken.of(geth.jwtSecret(), new WallClock());
    var engine = TestNodes.client(geth.engine(), token, Duration.ofSeconds(30));
    var chain = new ChainId(geth.node().chainId());
    return new GethClient(engine, TestNodes.client(geth.node().rpc()), chain);
  }

  private static Genesis genesis(long chain, InstantSource clock) {
    return Genesis.of(chain).at(clock.instant().truncatedTo(SECONDS).minusSeconds(1));
  }

  /** Starts another geth with this rollup's genesis and no further block. */
  Geth secondGeth() {
    var start = client.block(new BlockNumber(0)).orElseThrow().timestamp();
    return Geth.start(GethOptions.of(Genesis.of(chain.value()).at(start)));
  }

  public ChainId chain() {
    return chain;
  }

  EthereumNode process() {
    return process;
  }

  public ExecutionClient client() {
    return client;
  }

  /** A sequencer's settings that concern this rollup. */
  Map<String, Object> settings() {
    return settings;
  }

  public Address mailbox() {
    return contracts.mailbox();
  }

  /** Starts an xT whose deadline is half an hour after the head. */
  XtBuilder newXt() {
    return new XtBuilder(TestNetwork.ID, mailbox(), client.head().timestamp().plusSeconds(1800));
  }

  Address token() {
    return contracts.token();
  }

  Address relay() {
    return contracts.relay();
  }

  Address pingPong() {
    return contracts.pingPong();
  }

  /** The block from which the network follows the rollup: its mailbox is empty there. */
  BlockHeader anchor() {
    return anchor;
  }

  /** Returns the client behind a proxy, so that its calls pass through {@code calls}. */
  public ExecutionClient client(InvocationHandler calls) {
    var types = new Class<?>[] {ExecutionClient.class};
    return (ExecutionClient) Proxy.newProxyInstance(getClass().getClassLoader(), types, calls);
  }

  public CoordinatorAccount coordinator() {
    var settings = Map.of("coordinator-key", COORDINATOR.exportHex(), "mailbox", mailbox());
    var sequencer =
        new Binder(new MapConfigurationPropertySource(settings))
            .bindOrCreate("", SequencerProperties.class);
    return new CoordinatorAccount(sequencer, chain);
  }

  /** Returns a builder whose calls to the client pass through {@code calls}. */
  public BlockBuilder builder(InvocationHandler calls) {
    return new BlockBuilder(client(calls), coordinator());
  }

  long height() {
    return client.head().number().value();
  }

  /** Waits for more blocks of a rollup that runs in real time. */
  void awaitBlocks(int count) {
    var height = height();
    await().atMost(TIMEOUT).until(() -> height() >= height + count);
  }

  /** Whether the client's chain holds the block. */
  boolean holds(BlockRef block) {
    return client
        .block(block.number())
        .filter(header -> header.hash().equals(block.hash()))
        .isPresent();
  }

  /** A payment with the sender's next nonce, as this rollup counts them. */
  SignedTransaction pay(SigningKey from, Address to) {
    return sign(from, Optional.of(to), Bytes.EMPTY, Wei.of(1), 21_000);
  }

  /** Runs this code once, with the sender's next nonce. */
  SignedTransaction run(SigningKey from, Bytes code, long gas) {
    return sign(from, Optional.empty(), code, Wei.ZERO, gas);
  }

  /** The leg of an xT: its nonce follows what is in blocks, since an xT may abort. */
  public SignedTransaction leg(SigningKey from, Address to, Bytes data) {
    var mined = client.read("eth_getTransactionCount", from.address().toString(), "latest");
    return sign(from, Hex.quantity(mined), Optional.of(to), data, Wei.ZERO, 1_000_000);
  }

  private SignedTransaction sign(
      SigningKey from, Optional<Address> to, Bytes data, Wei value, long gas) {
    var nonce = nonces.merge(from.address(), 1L, Long::sum) - 1;
    return sign(from, nonce, to, data, value, gas);
  }

  private SignedTransaction sign(
      SigningKey from, long nonce, Optional<Address> to, Bytes data, Wei value, long gas) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE, nonce, gas, FEE_CAP, TIP_CAP, to, value, data, List.of());
    return SignedTransaction.sign(body, from, chain);
  }

  @Override
  public void close() {
    opNode.ifPresentOrElse(TestOpNode::close, process::close);
  }

  private BlockHeader deploy() {
    var creations =
        contracts.steps(COORDINATOR.address(), BigInteger.ZERO).stream()
            .map(step -> sign(DEPLOYER, step.to(), step.data(), Wei.ZERO, 5_000_000).raw())
            .toList();
    if (client instanceof OpClient && opNode.isEmpty()) {
      creations.forEach(client::submit);
      var deployer = DEPLOYER.address().toString();
      await()
          .atMost(TIMEOUT)
          .until(() ->
              Hex.quantity(client.read("eth_getTransactionCount", deployer, "latest"))
                  == creations.size());
      return client.head();
    }
    var attributes = next(DEPLOYER.address());
    if (!(client.build(attributes, creations) instanceof BuildResult.Built(var payload))
        || !(client.adopt(payload) instanceof PayloadStatus.Valid)
        || client.trace(payload).stream()
            .skip(attributes.depositCount())
            .anyMatch(CallSummary::failed)) {
      throw new AssertionError("the contracts could not be deployed");
    }
    return payload.header();
  }

  private static SigningKey key(String hex) {
    return SigningKey.fromHex(hex);
  }
}
