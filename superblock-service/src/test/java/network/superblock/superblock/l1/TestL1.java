package network.superblock.superblock.l1;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.clients.l1.L1Client;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SettlementContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethL1;
import network.superblock.embedded.ethereum.Mining;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.slot.domain.ManualPublisher;
import network.superblock.superblock.check.SlotScript;
import network.superblock.testkit.TestNetwork;
import okhttp3.Interceptor;
import okio.Buffer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real L1 with the contracts on it, which makes a block when it is told to. It runs geth with its
 * default limits, or anvil for tests that must forge L1's state.
 */
public final class TestL1 implements AutoCloseable {

  public static final ChainId CHAIN = new ChainId(31337);
  public static final Hash32 GENESIS = TestNetwork.GENESIS_HASH;

  /** The second of the development accounts, whose keys are public knowledge. */
  public static final String PUBLISHER_KEY =
      "59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d";

  static final SigningKey PUBLISHER = SigningKey.fromHex(PUBLISHER_KEY);

  private static final SigningKey AUTHORITY_KEY =
      SigningKey.fromHex("ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80");
  private static final Address AUTHORITY = AUTHORITY_KEY.address();
  private static final Wei TIP = Wei.of(1_000_000_000);
  private static final NodeOptions OPTIONS =
      NodeOptions.l1(CHAIN.value(), Duration.ofSeconds(1))
          .mining(new Mining.OnDemand())
          .withEpochOf(1);

  // Where the contract's storage has its mapping of superblocks.
  private static final long SUPERBLOCKS_SLOT = 4;

  private final EthereumNode node;
  private final @Nullable GethL1 geth;
  private final NodeClient rpc;
  private final L1Deployment contracts = L1Deployment.by(AUTHORITY);

  private TestL1(
      EthereumNode node,
      @Nullable GethL1 geth,
      List<ChainId> rollups,
      UnaryOperator<Bytes> settlementCode) {
    this.node = node;
    this.geth = geth;
    this.rpc = new NodeClient(node.rpc());
    var creations = contracts.creations(AUTHORITY, publisher(), GENESIS, TestNetwork.ID);
    for (var creation : List.of(creations.getFirst(), settlementCode.apply(creations.getLast()))) {
      send(Optional.empty(), creation, TIP);
      mine(1);
    }
    for (var chain : rollups) {
      var rollup = TestNetwork.rollup(chain, ManualPublisher.anchorOf(chain), TestNetwork.MAILBOX);
      send(registry(), RegistryContract.register(rollup));
      mine(1);
    }
  }

  /** Starts geth with Glamsterdam's rules. */
  public static TestL1 start() {
    return start(GethL1.GLAMSTERDAM, SlotScript.rollups(2), UnaryOperator.identity());
  }

  /**
   * Starts geth with the first settlement contract, which needs the most gas, and which the
   * networks that deployed it keep.
   *
   * @param glamsterdam when the fork activates
   */
  public static TestL1 withFirstContract(Instant glamsterdam, List<ChainId> rollups) {
    var code = TestL1.class.getResourceAsStream("/contracts/SuperblockSettlement.json");
    var first = Bytes.fromHex(JsonMapper.shared().readTree(code).required("bytecode").asString());
    // The constructor's arguments take five words, and two more for the network's ID.
    var arguments = 7 * 32;
    return start(
        glamsterdam,
        rollups,
        current -> first.concat(current.slice(current.size() - arguments, current.size())));
  }

  private static TestL1 start(
      Instant glamsterdam, List<ChainId> rollups, UnaryOperator<Bytes> settlementCode) {
    assumeTrue(Geth.isInstalled(), "needs geth");
    // Without this flag, geth resubmits once a minute what a test has dropped or reorged out.
    var geth = GethL1.start(OPTIONS, glamsterdam, "--txpool.nolocals");
    return new TestL1(geth.node(), geth, rollups, settlementCode);
  }

  public static TestL1 onAnvil() {
    return onAnvil(new Mining.OnDemand(), 1);
  }

  /** A block of this L1 is final after two epochs of so many blocks. */
  public static TestL1 onAnvil(Mining mining, int epoch) {
    var node = EthereumNode.start(OPTIONS.mining(mining).withEpochOf(epoch));
    return new TestL1(node, null, SlotScript.rollups(2), UnaryOperator.identity());
  }

  public GethL1 geth() {
    return Objects.requireNonNull(geth, "this L1 runs anvil");
  }

  public static Address publisher() {
    return PUBLISHER.address();
  }

  public EthereumNode node() {
    return node;
  }

  public NodeClient rpc() {
    return rpc;
  }

  public L1Client client() {
    return client(node.rpc().toString());
  }

  static L1Client client(String url) {
    return new L1Client(TestNodes.client(URI.create(url)));
  }

  /** A client during whose first request for events L1 replaces its last blocks. */
  L1Client movingClient(int depth) {
    var left = new AtomicBoolean(true);
    Interceptor moving =
        chain -> {
          var asked = new Buffer();
          Objects.requireNonNull(chain.request().body()).writeTo(asked);
          if (asked.readUtf8().contains("eth_getLogs") && left.getAndSet(false)) {
            reorg(depth);
          }
          return chain.proceed(chain.request());
        };
    return new L1Client(TestNodes.client(node.rpc(), moving, Duration.ofMinutes(1)));
  }

  public Address settlement() {
    return contracts.settlement();
  }

  public Address registry() {
    return contracts.registry();
  }

  public Address authority() {
    return AUTHORITY;
  }

  public void mine(int blocks) {
    if (geth == null) {
      call("anvil_mine", "0x" + Integer.toHexString(blocks));
    } else {
      geth.mine(blocks);
    }
  }

  /** Replaces the last blocks by empty ones; what they held is forgotten. */
  public void reorg(int depth) {
    var time = rpc.time();
    call("debug_setHead", Hex.of(rpc.height() - depth));
    clearMempool();
    // A later time gives even the replacement of an empty block another hash.
    geth().skip(Duration.between(rpc.time(), time).plusSeconds(2));
    mine(depth - 1);
  }

  public void clearMempool() {
    call("debug_clearTxpool");
  }

  /** Whether the node has the transaction, in a block or not; {@code transaction} without 0x. */
  public boolean knows(String transaction) {
    return !call("eth_getTransactionByHash", "0x" + transaction).isNull();
  }

  /** Sets the base fee of the next block, on anvil. */
  public void nextBaseFee(long wei) {
    call("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(wei));
  }

  public void rollBack(SuperblockNumber lastValid) {
    send(settlement(), SettlementContract.rollBack(lastValid));
  }

  /** The same, in the next block before everything else that waits. */
  public void rollBackFirst(SuperblockNumber lastValid) {
    send(Optional.of(settlement()), SettlementContract.rollBack(lastValid), TIP.times(900));
  }

  /** Whether the transaction was mined and reverted. */
  public boolean failed(String transaction) {
    return rpc.receipt(Hash32.fromHex(transaction)).filter(it -> !it.succeeded()).isPresent();
  }

  /** Has the contract hold another hash of a superblock from the next block on, on anvil. */
  public void forge(SuperblockNumber number) {
    // In a network's first days, bank 1 holds the records from superblock 1 on.
    var bank = Keccak256.hash(AbiWord.of(1).bytes().concat(AbiWord.of(SUPERBLOCKS_SLOT).bytes()));
    var entry = Keccak256.hash(AbiWord.of(number.value() - 1).bytes().concat(bank.bytes()));
    call(
        "anvil_setStorageAt",
        settlement().toString(),
        entry.toString(),
        AbiWord.of(0xbad).toString());
    mine(1);
  }

  public void addPublisherKey(PublisherKey key) {
    send(registry(), RegistryContract.addPublisherKey(key));
  }

  private void send(Address contract, Bytes input) {
    send(Optional.of(contract), input, TIP);
  }

  private void send(Optional<Address> to, Bytes input, Wei tip) {
    var nonce = rpc.nextNonce(AUTHORITY);
    var gas = rpc.estimate(AUTHORITY, to, Wei.ZERO, input) * 5 / 4;
    var fee = rpc.gasPrice().times(2).plus(tip);
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE, nonce, gas, fee, tip, to, Wei.ZERO, input, List.of());
    rpc.send(SignedTransaction.sign(body, AUTHORITY_KEY, CHAIN).raw());
    // geth counts a transaction a moment after it has accepted it.
    Awaitility.await()
        .atMost(TestNetwork.TIMEOUT)
        .pollDelay(Duration.ZERO)
        .until(() -> rpc.nextNonce(AUTHORITY) > nonce);
  }

  public JsonNode call(String method, Object... parameters) {
    return rpc.call(method, parameters);
  }

  @Override
  public void close() throws IOException {

    if (geth == null) {
      node.close();
    } else {
      geth.close();
    }
  }
}
