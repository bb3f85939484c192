package network.superblock.embedded.ethereum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.Polling;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs geth as an L1, with its default limits on fees, gas and requests, and without archive state.
 * Blocks and finality follow the {@link NodeOptions}, as on anvil. Each block is at least one
 * second later than its parent, so fast mining moves L1's clock ahead of the real time.
 */
public final class GethL1 implements AutoCloseable {
  /** The activation time of an L1 that has Glamsterdam's rules from block 1. */
  public static final Instant GLAMSTERDAM = Instant.ofEpochSecond(1);

  /** The activation time of an L1 that keeps Osaka's rules. */
  public static final Instant OSAKA = Instant.parse("2200-01-01T00:00:00Z");

  private static final Logger log = LoggerFactory.getLogger(GethL1.class);
  private static final Duration POOL_POLL = Duration.ofMillis(25);
  private static final Duration POOL_TIMEOUT = Duration.ofMillis(500);
  private static final SigningKey PAYER = GethGenesis.testKeys().getLast();
  private static final Bytes INVALID_OPCODE = Bytes.fromHex("fe");

  /** Four transactions with this gas limit fill a block. EIP-7825 forbids a single one. */
  private static final long QUARTER_BLOCK = Genesis.GAS_LIMIT / 4;

  private final Geth geth;
  private final NodeClient node;
  private final BlockProducer blocks;
  private final Instant glamsterdam;
  private final ScheduledExecutorService miner =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("l1-miner").factory());

  private GethL1(Geth geth, NodeOptions options, Instant glamsterdam) {
    this.geth = geth;
    this.node = new NodeClient(geth.node().rpc());
    this.blocks = new BlockProducer(geth, options.epoch());
    this.glamsterdam = glamsterdam;
  }

  /**
   * Starts geth, mines a block at the current time, and then mines as the options say.
   *
   * @param glamsterdam when the fork activates: {@link #OSAKA}, {@link #GLAMSTERDAM} or any time
   * @param overrides flags that are appended to the default flags, and so override them
   * @throws StartFailedException if geth is missing or fails, or a port or the directory is in use
   */
  public static GethL1 start(NodeOptions options, Instant glamsterdam, String... overrides) {
    var created = options.genesis().timestamp().orElse(Instant.EPOCH);
    // Block 0 has Osaka's header, so the fork comes after it.
    var fork = Math.max(glamsterdam.getEpochSecond(), created.getEpochSecond() + 1);
    // These flags undo what GethCommand sets for rollups.
    var flags =
        new ArrayList<>(
            List.of(
                "--rpc.http-body-limit=5",
                "--miner.gasprice=1000000",
                "--gcmode=full",
                "--cache=128",
                "--override.amsterdam=" + fork));
    flags.addAll(List.of(overrides));
    var genesis = options.genesis().at(created);
    var geth =
        Geth.start(
            new GethOptions(
                genesis, systemContracts(), options.data(), options.port(), Port.FREE, flags));
    try {
      var l1 = new GethL1(geth, options, Instant.ofEpochSecond(fork));
      l1.mine(1);
      l1.startMining(options.mining());
      return l1;
    } catch (RuntimeException e) {
      geth.close();
      throw e;
    }
  }

  public EthereumNode node() {
    return geth.node();
  }

  public URI rpc() {
    return geth.node().rpc();
  }

  /** Mines blocks with the transactions in the mempool. */
  public synchronized void mine(int count) {
    // geth accepts a transaction as queued, and makes it executable a moment later.
    Polling.until(POOL_TIMEOUT, () -> inPool("queued") == 0);
    for (var i = 0; i < count; i++) {
      blocks.fromMempool();
    }
  }

  /** Moves L1's clock forward for good, and mines a block. */
  public synchronized void skip(Duration time) {
    blocks.skip(time);
    mine(1);
  }

  /** Moves L1's clock to Glamsterdam's activation, and mines the first block with its rules. */
  public synchronized void activateGlamsterdam() {
    skip(Duration.between(node.time(), glamsterdam));
  }

  /** Sends ether to an account, in a block of its own. */
  public synchronized void fund(Address account, Wei amount) {
    var nonce = node.minedNonce(PAYER.address());
    blocks.of(List.of(sign(nonce, Optional.of(account), amount, Bytes.EMPTY)));
  }

  /**
   * Mines full blocks, which leave the mempool's transactions out, until the latest block's base
   * fee is at least {@code target}. Each block raises it by an eighth, and an empty one lowers it
   * again.
   */
  public synchronized void raiseBaseFeeTo(Wei target) {
    while (baseFee().amount().compareTo(target.amount()) < 0) {
      var nonce = node.minedNonce(PAYER.address());
      var burners = new ArrayList<Bytes>();
      for (var i = 0; i < 4; i++) {
        burners.add(sign(nonce + i, Optional.empty(), Wei.ZERO, INVALID_OPCODE));
      }
      blocks.of(burners);
    }
  }

  /** Returns the latest block's base fee. */
  public Wei baseFee() {
    var latest = node.call("eth_getBlockByNumber", "latest", false);
    return new Wei(Quantity.read(latest.required("baseFeePerGas").asString()));
  }

  @Override
  public void close() {
    miner.close();
    geth.close();
  }

  private Bytes sign(long nonce, Optional<Address> to, Wei value, Bytes data) {
    var fee = baseFee().times(2);
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            nonce,
            QUARTER_BLOCK,
            fee,
            Wei.ZERO,
            to,
            value,
            data,
            List.of());
    return SignedTransaction.sign(body, PAYER, node.chain()).raw();
  }

  private void startMining(Mining mining) {
    switch (mining) {
      case Mining.OnDemand _ -> {}
      case Mining.EveryTransaction _ -> repeat(POOL_POLL, this::minePending);
      case Mining.Every(var interval) -> repeat(interval, this::mineNext);
    }
  }

  private synchronized void minePending() {
    if (inPool("pending") > 0) {
      blocks.fromMempool();
    }
  }

  private synchronized void mineNext() {
    blocks.fromMempool();
  }

  private void repeat(Duration interval, Runnable step) {
    Runnable attempt =
        () -> {
          try {
            step.run();
          } catch (RuntimeException e) {
            log.warn("cannot mine an L1 block: {}", e.getMessage());
          }
        };
    var millis = interval.toMillis();
    var _ = miner.scheduleWithFixedDelay(attempt, millis, millis, TimeUnit.MILLISECONDS);
  }

  private int inPool(String state) {
    return Quantity.read(node.call("txpool_status").required(state).asString()).intValueExact();
  }

  /** Returns the contracts of geth's own development genesis, which Glamsterdam's blocks call. */
  private static SortedMap<Address, GethOptions.Account> systemContracts() {
    var command =
        new ProcessBuilder(NodeBinaries.ofThisProcess().geth().toString(), "--dev", "dumpgenesis")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    var contracts = new TreeMap<Address, GethOptions.Account>();
    try (var genesis = command.start().getInputStream()) {
      for (var account : JsonMapper.shared().readTree(genesis).required("alloc").properties()) {
        if (account.getValue().has("code")) {
          var code = Bytes.fromHex(account.getValue().get("code").asString());
          contracts.put(
              Address.fromHex(account.getKey()),
              new GethOptions.Account(BigInteger.ZERO, 1, code, new TreeMap<>()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read geth's development genesis", e);
    }
    return contracts;
  }
}
