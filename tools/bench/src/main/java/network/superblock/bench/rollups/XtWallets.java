package network.superblock.bench.rollups;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.bench.network.Decisions;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.Submissions;
import network.superblock.bench.report.Latencies;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.RollupDeployment;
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

/** Two hundred wallets that send xTs between two rollups. Each waits for its last decision. */
public final class XtWallets implements AutoCloseable {

  public enum Workload {
    TRANSFER,
    PINGPONG,
    /** Each request holds one shared counter. */
    HOT,
    /** One xT in ten is hot, and the others are transfers. */
    MIXED,
    /** Each request depends on the answer before. */
    CHAINED
  }

  /** This many transfers use more gas than one xT's limits, so the next xT is covered. */
  static final int COMMITS_FOR_CREDIT = 8;

  private static final int WALLETS = 200;
  private static final long GAS = 500_000;
  private static final Wei GWEI = new Wei(BigInteger.TEN.pow(9));
  private static final RollupDeployment CONTRACTS = RollupDeployment.by(Accounts.owner().address());
  private static final Address BRIDGE = Fixtures.BRIDGE.address();

  private final DevnetProcess devnet;
  private final ChainId a;
  private final ChainId b;
  private final Demos demos;
  private final SuperblockClient queue;
  private final Decisions decisions;
  private final Address numberedPing;
  private final Address chainedPing;
  private final Address chainedPong;
  private final AtomicInteger requests = new AtomicInteger();
  private final List<Account> wallets = Stream.generate(Account::new).limit(WALLETS).toList();

  /** Holds the commits a second while too many xTs were offered, and after the offers had ended. */
  record Overload(double whileOffered, double afterwards) {}

  private static final class Account {
    final SigningKey key = SigningKey.generate(new SecureRandom());
    long nonce;
  }

  /** Deploys the fixtures and funds the wallets. */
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
    this.numberedPing = create(a, Fixtures.numberedPingCreation());
    this.chainedPing = create(a, Fixtures.chainedPingCreation());
    this.chainedPong = create(b, Fixtures.chainedPingCreation());
  }

  private Address create(ChainId chain, Bytes creation) {
    var receipt =
        Accounts.user(1).transact(demos.rollup(chain), Optional.empty(), creation, 2 * GAS);
    return receipt.created().orElseThrow();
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

  /** Lets all wallets send for this long, waits for the last decisions, and counts the commits. */
  public int saturate(Workload workload, Duration time) throws Exception {
    var end = Instant.now().plus(time);
    var committed = new AtomicInteger();
    saturate(workload, () -> Instant.now().isBefore(end), committed);
    return committed.get();
  }

  private void saturate(Workload workload, BooleanSupplier goesOn, AtomicInteger committed)
      throws Exception {
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet : wallets) {
      tasks.add(() -> {
        do {
          send(wallet, workload);
          committed.incrementAndGet();
        } while (goesOn.getAsBoolean());
        return wallet;
      });
    }
    runAll(tasks);
  }

  /** Lets all wallets send transfers until the load is closed. */
  public Load startTransfers() {
    return new Load(this);
  }

  /** Keeps the network saturated, so that periods can be compared without a start or an end. */
  public static final class Load implements AutoCloseable {

    private final AtomicInteger committed = new AtomicInteger();
    private final AtomicBoolean goesOn = new AtomicBoolean(true);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private Load(XtWallets wallets) {
      Thread.startVirtualThread(() -> {
        try {
          wallets.saturate(Workload.TRANSFER, goesOn::get, committed);
          ended.complete(true);
        } catch (Exception e) {
          ended.completeExceptionally(e);
        }
      });
    }

    /** Waits for this long, and returns the commits a second meanwhile. */
    public double rateOver(Duration time) throws InterruptedException {
      var before = committed.get();
      var begin = System.nanoTime();
      Thread.sleep(time);
      return (committed.get() - before) * 1e9 / (System.nanoTime() - begin);
    }

    /** Waits for the last decisions, and throws if one of the load's xTs did not commit. */
    @Override
    public void close() {
      goesOn.set(false);
      ended.join();
    }
  }

  /**
   * Saturates the network, tells what each kind of process spent on an xT, and returns the rate.
   */
  double measure(Workload workload, Duration time, Consumer<String> progress) throws Exception {
    var before = devnet.processorMillis();
    var begin = System.nanoTime();
    var count = saturate(workload, time);
    var rate = count * 1e9 / (System.nanoTime() - begin);
    var costs = devnet.describeProcessorMillis(before, count);
    progress.accept("  %s: %.1f xTs/s; processor ms for each: %s".formatted(workload, rate, costs));
    return rate;
  }

  /** Lets each wallet commit this many transfers. */
  public void commitEach(int count) throws Exception {
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet : wallets) {
      tasks.add(() -> {
        for (var i = 0; i < count; i++) {
          send(wallet, Workload.TRANSFER);
        }
        return wallet;
      });
    }
    runAll(tasks);
  }

  /**
   * Offers transfers at a fixed rate without waiting for decisions, and returns when all are
   * decided. A wallet whose xT is refused offers the same nonce at its next turn.
   */
  Overload offer(double perSecond, Duration time) throws Exception {
    var begin = Instant.now();
    var end = begin.plus(time);
    var turn = Duration.ofNanos((long) (1e9 / perSecond));
    var committed = new AtomicInteger();
    var late = new AtomicInteger();
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet : wallets) {
      var first = begin.plus(turn.multipliedBy(tasks.size()));
      tasks.add(() -> {
        var decided = new ArrayList<Future<?>>();
        for (var at = first; at.isBefore(end); at = at.plus(turn.multipliedBy(WALLETS))) {
          Thread.sleep(Duration.between(Instant.now(), at));
          decided.add(
              offerOne(
                  wallet,
                  () -> (Instant.now().isBefore(end) ? committed : late).incrementAndGet()));
        }
        for (var each : decided) {
          each.get(5, TimeUnit.MINUTES);
        }
        return wallet;
      });
    }
    runAll(tasks);
    var draining = Math.max(1, Duration.between(end, Instant.now()).toMillis());
    return new Overload(committed.get() * 1e3 / time.toMillis(), late.get() * 1e3 / draining);
  }

  private Future<?> offerOne(Account wallet, Runnable onCommit) {
    var xt = request(wallet, Workload.TRANSFER);
    if (!Submissions.tryToSubmit(queue, xt)) {
      return CompletableFuture.completedFuture(null);
    }
    wallet.nonce++;
    return decisions
        .of(xt.id())
        .thenAccept(decision -> {
          if (decision.isCommit()) {
            onCommit.run();
          }
        });
  }

  /** Sends xTs at random moments, the same ones in every run, and times their decisions. */
  Latencies trickle(double perSecond, Duration time) throws Exception {
    var random = new Random(1);
    var begin = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    var latencies = new Latencies();
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet :
        wallets.subList(0, Math.clamp(Math.round(perSecond * time.toSeconds()), 1, WALLETS))) {
      var at = begin.plusMillis(random.nextLong(time.toMillis()));
      tasks.add(() -> {
        Thread.sleep(Duration.between(Instant.now(), at));
        var sent = System.nanoTime();
        send(wallet, Workload.PINGPONG);
        latencies.add(System.nanoTime() - sent);
        return wallet;
      });
    }
    runAll(tasks);
    return latencies;
  }

  /**
   * Sends transfers at a steady rate, and times each decision from the moment at which its xT was
   * due. So a wallet that is still waiting does not hide the delay.
   */
  Latencies pace(double perSecond, Duration time) throws Exception {
    var begin = Instant.now();
    var turn = Duration.ofNanos((long) (1e9 / perSecond));
    var latencies = new Latencies();
    var tasks = new ArrayList<Callable<Account>>();
    for (var wallet : wallets) {
      var first = begin.plus(turn.multipliedBy(tasks.size()));
      tasks.add(() -> {
        for (var at = first;
            at.isBefore(begin.plus(time));
            at = at.plus(turn.multipliedBy(WALLETS))) {
          Thread.sleep(Duration.between(Instant.now(), at));
          send(wallet, Workload.TRANSFER);
          latencies.add(Duration.between(at, Instant.now()).toNanos());
        }
        return wallet;
      });
    }
    runAll(tasks);
    return latencies;
  }

  private static void runAll(List<Callable<Account>> tasks) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var task : threads.invokeAll(tasks)) {
        task.get();
      }
    }
  }

  private void send(Account wallet, Workload workload) throws Exception {
    var xt = request(wallet, workload);
    var decision = decisions.of(queue.submit(xt)).get(3, TimeUnit.MINUTES);
    if (!decision.isCommit()) {
      throw new IllegalStateException("a good xT ended with " + decision);
    }
    wallet.nonce++;
  }

  private XtRequest request(Account wallet, Workload workload) {
    var session = AbiWord.of(wallet.nonce);
    if (workload == Workload.MIXED) {
      return request(
          wallet, requests.incrementAndGet() % 10 == 0 ? Workload.HOT : Workload.TRANSFER);
    }
    if (workload == Workload.TRANSFER) {
      var send = Fixtures.send(b, wallet.key.address(), 1, session);
      var receive = Fixtures.receiveTokens(a, session);
      return xt(wallet, call(wallet.nonce, BRIDGE, send), call(wallet.nonce, BRIDGE, receive));
    }
    var pong = workload == Workload.CHAINED ? chainedPong : CONTRACTS.pingPong();
    var ping =
        switch (workload) {
          case HOT -> numberedPing;
          case CHAINED -> chainedPing;
          default -> pong;
        };
    var data = wallet.key.address().bytes();
    return xt(
        wallet,
        call(wallet.nonce, ping, PingPongContract.ping(b, pong, session, data).input()),
        call(wallet.nonce, pong, PingPongContract.pong(a, ping, session, data).input()));
  }

  private XtRequest xt(Account wallet, Transaction onA, Transaction onB) {
    return demos.newXt().add(a, wallet.key, onA).add(b, wallet.key, onB).sign();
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
