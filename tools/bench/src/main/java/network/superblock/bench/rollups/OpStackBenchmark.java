package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.superblock.api.sequencer.ModeRequest;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.XtWallets.Workload;
import network.superblock.client.SuperblockClient;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.ChainId;
import network.superblock.jsonrpc.JsonRpcClient;

/**
 * Compares two OP Stack rollups in a network with the same two chains without it. Users send their
 * payments to op-geth in both cases, as they did before the rollup joined.
 */
public final class OpStackBenchmark implements Benchmark {

  private static final Duration LOAD = Duration.ofSeconds(60);
  private static final Duration TRANSFERS = Duration.ofSeconds(30);
  private static final int STEADY = 100;
  private static final int HEAVY = 200;
  private static final int XTS = 30;
  private static final int PROBES = 1000;

  /** At random moments, this rate leaves one block in 400 without an xT. */
  private static final double XTS_PER_SECOND = 3;

  /**
   * Holds what the users of a chain see.
   *
   * @param delayMillis the p99 of a block's delay under the steady load
   * @param included the payments of the heavy load that were in a block when it ended
   */
  private record LocalService(double delayMillis, long included) {}

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    LocalService joined;
    double transfers;
    double committed;
    try (var devnet = start(RollupClient.OP_STACK, results);
        var wallets = new XtWallets(devnet);
        var rollups = new LoadedRollups(devnet.nodes(), fraction.of(LOAD))) {
      transfers = transfersPerSecond(wallets, fraction, results);
      addedTime(devnet, rollups, results);
      addedByTheHop(devnet, fraction, results);
      committed = millisToCommit(devnet, rollups, fraction);
      joined = rollups.measure(() -> wallets.trickle(XTS_PER_SECOND, fraction.of(LOAD)));
    }
    compare(joined, withoutNetwork(fraction, results), results);
    try (var devnet = start(RollupClient.GETH, results);
        var wallets = new XtWallets(devnet);
        var rollups = new LoadedRollups(devnet.nodes(), fraction.of(LOAD))) {
      var onGeth = transfersPerSecond(wallets, fraction, results);
      var what = "transfers: %.1f/s, on geth %.1f".formatted(transfers, onGeth);
      add(results, "transfers", what, 100 * transfers / onGeth, "%", Target.atLeast(80));
      var time =
          "xT sent -> COMMITTED, p50; on geth %.0f ms"
              .formatted(millisToCommit(devnet, rollups, fraction));
      add(results, "committed.p50", time, committed, "ms", Target.atMost(250));
    }
  }

  private static double millisToCommit(
      DevnetProcess devnet, LoadedRollups rollups, RunFraction fraction) throws Exception {
    try (var xts = new RunningXts(devnet, rollups.heads)) {
      xts.send(fraction.of(XTS));
      return xts.committed.median();
    }
  }

  static DevnetProcess start(RollupClient client, Results results) throws Exception {
    return DevnetProcess.start(options(client), results::tell);
  }

  private static List<String> options(RollupClient client) {
    return List.of(
        "-D" + DevnetHost.CLIENT + "=" + client.name(),
        "-D" + DevnetHost.HOSTING + "=PROCESSES",
        "-D" + DevnetHost.BLOCK_TIME + "=" + OpChainOptions.BLOCK_TIME);
  }

  static double transfersPerSecond(XtWallets wallets, RunFraction fraction, Results results)
      throws Exception {
    results.tell("  warms up");
    wallets.commitEach(fraction.of(XtWallets.COMMITS_FOR_CREDIT));
    var begin = System.nanoTime();
    var count = wallets.saturate(Workload.TRANSFER, fraction.of(TRANSFERS));
    return count * 1e9 / (System.nanoTime() - begin);
  }

  /** Reads the sequencer's own report, which starts anew with each change of the mode. */
  private static void addedTime(DevnetProcess devnet, LoadedRollups rollups, Results results)
      throws Exception {
    var sequencer = new SuperblockClient(devnet.sequencers().firstEntry().getValue()).sequencer();
    for (var mode : List.of("observe", "on")) {
      sequencer.switchMode(new ModeRequest(mode, false));
      while (sequencer.mode().switchingTo().isPresent()) {
        Thread.sleep(Duration.ofMillis(100));
      }
      var _ = rollups.delaysWhile(rollups::idle);
      for (var times : sequencer.mode().addedTime()) {
        var method = times.of();
        var what = "time added to %s without a top, mode %s, p99".formatted(method, mode);
        var millis = times.p99Ms();
        add(results, "added." + mode + "." + method, what, millis, "ms", Target.atMost(5));
      }
    }
  }

  /** The sequencer cannot time its own connections, so this asks both ports in turn. */
  private static void addedByTheHop(DevnetProcess devnet, RunFraction fraction, Results results)
      throws InterruptedException {
    var ports = devnet.firstEngine();
    var token = EngineToken.of(ports.jwtSecret(), InstantSource.system());
    var client = BareClient.rpc(ports.client(), token);
    var proxy = BareClient.rpc(ports.proxy(), token);
    var direct = new Latencies();
    var forwarded = new Latencies();
    for (var i = 0; i < fraction.of(PROBES); i++) {
      direct.add(timeOfOneCall(client));
      forwarded.add(timeOfOneCall(proxy));
    }
    var what = "time added to a forwarded call, as its caller sees it, p99";
    var millis = forwarded.percentile(99) - direct.percentile(99);
    add(results, "added.hop", what, millis, "ms", Target.atMost(5));
  }

  private static long timeOfOneCall(JsonRpcClient engine) throws InterruptedException {
    Thread.sleep(Duration.ofMillis(5));
    var begin = System.nanoTime();
    engine.call("eth_getBlockByNumber", "latest", false);
    return System.nanoTime() - begin;
  }

  private static LocalService withoutNetwork(RunFraction fraction, Results results)
      throws Exception {
    results.tell("  starting the same chains without a network");
    try (var l1 = OpChain.startL1();
        var first = bareChain(l1, Rollup.number(0));
        var second = bareChain(l1, Rollup.number(1))) {
      var nodes = new TreeMap<ChainId, URI>();
      Stream.of(first, second)
          .forEach(chain -> nodes.put(new ChainId(chain.chainId()), chain.client().node().rpc()));
      try (var rollups = new LoadedRollups(nodes, fraction.of(LOAD))) {
        var _ = rollups.delaysWhile(rollups::idle);
        return rollups.measure(rollups::idle);
      }
    }
  }

  private static OpChain bareChain(EthereumNode l1, Rollup rollup) {
    var options = OpChainOptions.of(rollup.chain().value()).with(GenesisState.of(rollup));
    var chain = OpChain.start(l1, options);
    chain.sequence(chain.client().engine());
    return chain;
  }

  private static void compare(LocalService joined, LocalService bare, Results results) {
    add(
        results,
        "late",
        "a block's delay, %d payments/s and xTs, p99: %.0f ms, without us %.0f"
            .formatted(STEADY, joined.delayMillis(), bare.delayMillis()),
        joined.delayMillis() - bare.delayMillis(),
        "ms",
        Target.atMost(250));
    add(
        results,
        "included",
        "payments included of %d/s, with xTs: %d, without us %d"
            .formatted(HEAVY, joined.included(), bare.included()),
        100.0 * joined.included() / bare.included(),
        "%",
        Target.atLeast(95));
  }

  private static void add(
      Results results, String id, String what, double value, String unit, Target target) {
    results.add(Measurement.of("op-stack." + id, what, value, unit).against(target));
  }

  /** Lets users pay on some rollups, each time for as long as {@code time}. */
  private static final class LoadedRollups implements AutoCloseable {

    final Map<ChainId, HeadMonitor> heads = new TreeMap<>();
    private final Duration time;

    LoadedRollups(Map<ChainId, URI> nodes, Duration time) {
      nodes.forEach((chain, node) -> heads.put(chain, new HeadMonitor(node)));
      this.time = time;
    }

    LocalService measure(Callable<?> meanwhile) throws Exception {
      var delay = delaysWhile(meanwhile).percentile(99);
      var first = requireNonNull(heads.get(Rollup.number(0).chain()));
      var payments = Payments.start(first.node(), HEAVY, time);
      var end = Instant.now().plus(time);
      try (payments) {
        meanwhile.call();
        Thread.sleep(Duration.between(Instant.now(), end));
      }
      return new LocalService(delay, payments.includedBefore(end, first));
    }

    /** Returns how late the blocks are under the steady load on each rollup. */
    Latencies delaysWhile(Callable<?> meanwhile) throws Exception {
      var payments =
          heads.values().stream().map(each -> Payments.start(each.node(), STEADY, time)).toList();
      var from = Instant.now();
      meanwhile.call();
      payments.forEach(Payments::close);
      var delays = new Latencies();
      heads.values().forEach(each -> each.delaysSince(from, delays));
      return delays;
    }

    Duration idle() throws InterruptedException {
      Thread.sleep(time);
      return time;
    }

    @Override
    public void close() {
      heads.values().forEach(HeadMonitor::close);
    }
  }
}
