package network.superblock.bench.rollups;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.bench.network.Decisions;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.Submissions;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;

/** Generates load from 200 wallets, each with one cross-rollup token transfer in flight. */
public final class XtWallets implements AutoCloseable {

  private static final int WALLETS = 200;
  private static final long GAS = 500_000;
  private static final Wei GWEI = new Wei(BigInteger.TEN.pow(9));
  private static final Address BRIDGE = Fixtures.BRIDGE.address();

  private final DevnetProcess devnet;
  private final ChainId a;
  private final ChainId b;
  private final Demos demos;
  private final SuperblockClient queue;
  private final Decisions decisions;
  private final List<Account> wallets = Stream.generate(Account::new).limit(WALLETS).toList();

  private static final class Account {
    final SigningKey key = SigningKey.generate(new SecureRandom());
    long nonce;
  }

  /** Deploys the benchmark's bridge contract and funds the wallets that generate the load. */
  public XtWallets(DevnetProcess devnet) {
    this.devnet = devnet;
    this.a = devnet.sequencers().firstKey();
    this.b = devnet.sequencers().lastKey();
    this.queue = Submissions.connect(devnet.xtQueueService());
    this.decisions = new Decisions(devnet.kafka());
    this.demos = new Demos(devnet.sequencers(), new SecureRandom());
    for (var chain : List.of(a, b)) {
      fund(demos.rollup(chain), chain);
    }
  }

  private void fund(NodeClient rollup, ChainId chain) {
    var payer = SigningKey.fromHex(Accounts.user(0).privateKey());
    var bridge = Fixtures.BRIDGE;
    var deployer = Optional.of(Create2Deployer.ADDRESS);
    if (rollup.codeAt(BRIDGE).isEmpty()) {
      var _ = Accounts.user(0).transact(rollup, deployer, bridge.deployment(), bridge.gas());
    }
    var nonce = rollup.nextNonce(payer.address());
    var last = Hash32.ZERO;
    for (var wallet : wallets) {
      var to = wallet.key.address();
      var ether =
          new Transaction(
              Transaction.Type.DYNAMIC_FEE,
              nonce++,
              GAS,
              GWEI.times(20),
              GWEI,
              Optional.of(to),
              GWEI.times(1_000_000_000),
              Bytes.EMPTY,
              List.of());
      rollup.send(SignedTransaction.sign(ether, payer, chain).raw());
      last =
          rollup.send(
              sign(
                  payer,
                  chain,
                  nonce++,
                  Fixtures.BRIDGED_TOKEN,
                  TokenContract.transfer(to, BigInteger.TEN.pow(6))));
    }
    rollup.awaitSuccess(last);
  }

  /** Sends transfer xTs from all wallets for {@code time}, and returns how many committed. */
  public int saturate(Duration time) throws Exception {
    var end = Instant.now().plus(time);
    var committed = new AtomicInteger();
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet : wallets) {
      tasks.add(() -> {
        do {
          send(wallet);
          committed.incrementAndGet();
        } while (Instant.now().isBefore(end));
        return wallet;
      });
    }
    runAll(tasks);
    return committed.get();
  }

  /** Saturates the network, logs the CPU time per xT, and returns the commits per second. */
  double measure(Duration time, Consumer<String> progress) throws Exception {
    var before = devnet.processorMillis();
    var begin = System.nanoTime();
    var count = saturate(time);
    var rate = count * 1e9 / (System.nanoTime() - begin);
    var costs = devnet.describeProcessorMillis(before, count);
    progress.accept("  %.1f transfers/s; processor ms for each: %s".formatted(rate, costs));
    return rate;
  }

  /** Sends {@code count} cross-rollup transfers from each wallet, and waits for their commits. */
  public void commitEach(int count) throws Exception {
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet : wallets) {
      tasks.add(() -> {
        for (var i = 0; i < count; i++) {
          send(wallet);
        }
        return wallet;
      });
    }
    runAll(tasks);
  }

  private static void runAll(List<Callable<Account>> tasks) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var task : threads.invokeAll(tasks)) {
        task.get();
      }
    }
  }

  private void send(Account wallet) throws Exception {
    var xt = request(wallet);
    var decision = decisions.of(queue.submit(xt)).get(3, TimeUnit.MINUTES);
    if (!decision.isCommit()) {
      throw new IllegalStateException("a good xT ended with " + decision);
    }
    wallet.nonce++;
  }

  private XtRequest request(Account wallet) {
    var session = AbiWord.of(wallet.nonce);
    var send = call(wallet.nonce, BRIDGE, Fixtures.send(b, wallet.key.address(), 1, session));
    var receive = call(wallet.nonce, BRIDGE, Fixtures.receiveTokens(a, session));
    return demos.newXt().add(a, wallet.key, send).add(b, wallet.key, receive).sign();
  }

  private static Bytes sign(SigningKey key, ChainId chain, long nonce, Address to, Bytes input) {
    return SignedTransaction.sign(call(nonce, to, input), key, chain).raw();
  }

  private static Transaction call(long nonce, Address to, Bytes input) {
    return Transaction.call(nonce, GAS, GWEI.times(20), GWEI.times(3), to, input);
  }

  @Override
  public void close() {
    decisions.close();
  }
}
