package network.superblock.bench.attacks;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.bench.network.Decisions;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.Submissions;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.XtWallets;
import network.superblock.bench.rollups.XtWallets.Workload;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.RollupDeployment;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;

/**
 * Measures what 200 honest wallets still commit on geth while an attacker who pays nothing sends
 * bad xTs, and when they offer three times as many xTs as the network can commit.
 */
public final class StarvationBenchmark implements Benchmark {

  private static final Duration LOAD = Duration.ofSeconds(30);

  /** Eight commits make a wallet established, and the others warm the services up. */
  private static final int HISTORY = 12;

  private static final int NEWCOMERS = 3;
  private static final ChainId A = Rollup.number(0).chain();
  private static final ChainId B = Rollup.number(1).chain();
  private static final Address PING_PONG =
      RollupDeployment.by(Accounts.owner().address()).pingPong();

  private enum Attack {
    STUCK("one key's legs wait for each other, every 2 s", Duration.ofSeconds(2)),
    UNFUNDED("20 new keys a second without funds, tip 2^50", Duration.ofMillis(50)),
    TWO_FACED("1,000 funded keys pass simulation and then fail", Duration.ofMillis(30));

    private final String description;
    private final long pauseMillis;

    Attack(String description, Duration pause) {
      this.description = description;
      this.pauseMillis = pause.toMillis();
    }

    String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var options =
        List.of("-D" + DevnetHost.CLIENT + "=GETH", "-D" + DevnetHost.HOSTING + "=PROCESSES");
    var time = fraction.of(LOAD);
    try (var devnet = DevnetProcess.start(options, results::tell);
        var honest = new XtWallets(devnet);
        var strangers = new Strangers(devnet)) {
      results.tell("  warms up, and gives the wallets a history");
      honest.commitEach(fraction.of(HISTORY));
      var peak = rate(honest, time);
      results.add(Measurement.of("starvation.peak", "transfers without an attacker", peak, "/s"));
      var overload = honest.offer(3 * peak, time);
      results.add(
          share(
              "overload",
              "commits when three times the peak is offered",
              overload.whileOffered() / peak,
              80));
      var afterwards = 100 * overload.afterwards() / peak;
      results.add(
          Measurement.of(
              "starvation.backlog", "    afterwards, until the backlog is gone", afterwards, "%"));
      // Most xTs of the last attack still wait afterwards, so nothing can be measured behind it.
      for (var attack : Attack.values()) {
        measure(attack, strangers, honest, peak, time, results);
      }
    }
  }

  private static void measure(
      Attack attack,
      Strangers strangers,
      XtWallets honest,
      double peak,
      Duration time,
      Results results)
      throws Exception {
    var firstXts = new Latencies();
    var newcomers = new ArrayList<Future<?>>();
    try (var threads = Executors.newScheduledThreadPool(NEWCOMERS + 1)) {
      var senders = Executors.newVirtualThreadPerTaskExecutor();
      var attacker =
          threads.scheduleAtFixedRate(
              () -> senders.execute(() -> strangers.send(attack)),
              0,
              attack.pauseMillis,
              TimeUnit.MILLISECONDS);
      var _ =
          threads.schedule(() -> attacker.cancel(false), time.toMillis(), TimeUnit.MILLISECONDS);
      for (var i = 1; attack != Attack.TWO_FACED && i <= NEWCOMERS; i++) {
        var delay = time.toMillis() * i / (NEWCOMERS + 1);
        newcomers.add(
            threads.schedule(() -> strangers.sendFirstXt(firstXts), delay, TimeUnit.MILLISECONDS));
      }
      var left = rate(honest, time) / peak;
      results.add(share(attack.id(), "honest transfers while " + attack.description, left, 70));
      senders.close();
    }
    results.tell("  " + strangers.takeCounts());
    for (var newcomer : newcomers) {
      newcomer.get();
    }
    if (!newcomers.isEmpty()) {
      var what = "    a new honest wallet's first xT meanwhile, the slowest of " + NEWCOMERS;
      results.add(
          Measurement.of("starvation.first." + attack.id(), what, firstXts.percentile(100), "ms")
              .against(Target.atMost(5_000)));
    }
  }

  private static double rate(XtWallets honest, Duration time) throws Exception {
    var begin = System.nanoTime();
    return honest.saturate(Workload.TRANSFER, time) * 1e9 / (System.nanoTime() - begin);
  }

  private static Measurement share(String id, String what, double part, double percent) {
    return Measurement.of("starvation." + id, what, 100 * part, "%")
        .against(Target.atLeast(percent));
  }

  /** Sends the xTs of all accounts that the network has not seen before. */
  private static final class Strangers implements AutoCloseable {

    private final Demos demos;
    private final SuperblockClient queue;
    private final Decisions decisions;
    private final FreshKeys keys;
    private final SigningKey stuckKey;
    private final AtomicInteger sessions = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private final Queue<CompletableFuture<Decision>> admitted = new ConcurrentLinkedQueue<>();

    Strangers(DevnetProcess devnet) {
      this.demos = new Demos(devnet.sequencers(), new SecureRandom());
      this.queue = Submissions.connect(devnet.xtQueueService());
      this.decisions = new Decisions(devnet.kafka());
      this.keys = FreshKeys.funded(1_020, List.of(demos.rollup(A), demos.rollup(B)));
      this.stuckKey = keys.next();
    }

    void send(Attack attack) {
      var xt =
          switch (attack) {
            case STUCK -> exchange(stuckKey, FreshKeys.GWEI, false);
            case UNFUNDED -> exchange(FreshKeys.unfunded(), Wei.of(1L << 50), true);
            case TWO_FACED -> twoFaced(keys.next());
          };
      sent.incrementAndGet();
      if (Submissions.tryToSubmit(queue, xt)) {
        admitted.add(decisions.of(xt.id()));
      }
    }

    /** The counts show how far the attack got, so that a harmless one is not taken for a win. */
    String takeCounts() {
      var counts =
          "of %d bad xTs, the queue admitted %d and the publisher decided %d"
              .formatted(
                  sent.getAndSet(0),
                  admitted.size(),
                  admitted.stream().filter(Future::isDone).count());
      admitted.clear();
      return counts;
    }

    Decision sendFirstXt(Latencies latencies) throws Exception {
      var xt = exchange(keys.next(), FreshKeys.GWEI, true);
      var begin = System.nanoTime();
      var decision = decisions.of(queue.submit(xt)).get(1, TimeUnit.MINUTES);
      if (!decision.isCommit()) {
        throw new IllegalStateException("a new wallet's good xT ended with " + decision);
      }
      latencies.add(System.nanoTime() - begin);
      return decision;
    }

    /** Returns a PingPong. Without its ping, both legs wait for a message that nobody writes. */
    private XtRequest exchange(SigningKey key, Wei tip, boolean withPing) {
      var session = AbiWord.of(sessions.incrementAndGet());
      var data = key.address().bytes();
      var onA =
          withPing
              ? PingPongContract.ping(B, PING_PONG, session, data)
              : PingPongContract.pong(B, PING_PONG, session, data);
      var onB = PingPongContract.pong(A, PING_PONG, session, data);
      return demos
          .newXt()
          .add(A, key, Transaction.call(0, 500_000, tip.times(20), tip, PING_PONG, onA.input()))
          .add(B, key, Transaction.call(0, 500_000, tip.times(20), tip, PING_PONG, onB.input()))
          .sign();
    }

    /** A simulation gives a transaction less gas than a block does, and this leg looks at it. */
    private XtRequest twoFaced(SigningKey key) {
      var program = new Bytecode().push(5_000_000).op(Op.GAS).op(Op.LT).require().bytes();
      return demos
          .newXt()
          .add(A, key, FreshKeys.running(program, 6_000_000))
          .add(B, key, FreshKeys.running(Bytes.of(new byte[2_000]), 300_000))
          .sign();
    }

    @Override
    public void close() {
      decisions.close();
    }
  }
}
