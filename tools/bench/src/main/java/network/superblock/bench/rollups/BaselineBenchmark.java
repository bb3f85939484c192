package network.superblock.bench.rollups;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.bench.Benchmark;
import network.superblock.bench.MarketOptions;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DecisionSteps;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.devnet.network.RollupClient;
import network.superblock.ethereum.ChainId;

/**
 * Compares this build with another. They take turns, because the machine's speed drifts. In each
 * round, each gets a new devnet and the same loads in the same order.
 *
 * @param name the prefix of the measurement ids
 * @param baseline a built checkout of another commit; if empty, the benchmark is skipped
 */
public record BaselineBenchmark(
    String name,
    RollupClient client,
    WarmDevnet warm,
    Optional<Path> baseline,
    MarketOptions options)
    implements Benchmark {

  /** The warm-up transfers that each wallet commits before a build is benchmarked. */
  private static final int HISTORY = 12;

  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final int LONE_XTS = 20;

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    if (baseline.isEmpty()) {
      results.reportProgress("  skipped, because no --baseline was given");
      return;
    }
    var flags = DevnetHost.inProcesses(client);
    try {
      for (var round = 0; round < options.rounds(); round++) {
        warm.close();
        try (var devnet = DevnetProcess.startFrom(baseline.get(), flags, results::reportProgress)) {
          measureBuild(name + Comparison.THEIRS, devnet, fraction, results);
        }
        measureBuild(
            name + Comparison.OURS, warm.on(client, results::reportProgress), fraction, results);
      }
    } finally {
      new Comparison(name, results.measurements()).ratios().forEach(results::add);
    }
  }

  /** Measures one build. A failure is recorded, so that the other build still gets its turn. */
  private void measureBuild(
      String build, DevnetProcess devnet, RunFraction fraction, Results results) throws Exception {
    if (client == RollupClient.GETH) {
      var transfers = transfersPerSecond(devnet, fraction, results);
      results.add(Measurement.of(build + ".transfers", build + ": transfers", transfers, "/s"));
      addTime(
          build,
          "decision",
          "a lone PingPong's decision",
          decisionMillis(devnet, fraction, results),
          results);
    }
    try (var market = new DevnetMarket(devnet, client, DevnetMarket.BUSY_POOL)) {
      var reads = new ReadTimes(devnet, market.market(), fraction).measure(fraction);
      addTime(build, "view", "a cross-rollup view", reads.view(), results);
      addTime(build, "rpc", "eth_call through /rpc", reads.rpc(), results);
      addTime(build, "bare", "eth_call on the bare client", reads.bare(), results);
      results.add(reads.rpcFactor(build));
      new MarketBenchmark(build, client, warm, options).measure(devnet, market, fraction, results);
    } catch (RuntimeException e) {
      results.failed(build, e);
    }
  }

  private static void addTime(
      String build, String id, String what, double millis, Results results) {
    results.add(Measurement.of(build + "." + id, build + ": " + what + ", p50", millis, "ms"));
  }

  private static double transfersPerSecond(
      DevnetProcess devnet, RunFraction fraction, Results results) throws Exception {
    try (var wallets = new XtWallets(devnet)) {
      results.reportProgress("  warming up");
      wallets.commitEach(fraction.of(HISTORY));
      return wallets.measure(fraction.of(LOAD), results::reportProgress);
    }
  }

  private static double decisionMillis(DevnetProcess devnet, RunFraction fraction, Results results)
      throws Exception {
    var heads = new TreeMap<ChainId, HeadMonitor>();
    devnet.nodes().forEach((chain, node) -> heads.put(chain, new HeadMonitor(node)));
    try (var xts = new RunningXts(devnet, heads);
        var steps = new DecisionSteps(devnet.kafka())) {
      xts.sendEvenly(fraction.of(LONE_XTS));
      results.reportProgress(
          "  a lone PingPong, p50: decided after %.0f ms, COMMITTED after %.0f"
              .formatted(xts.decided.median(), xts.committed.median()));
      results.reportProgress("  its steps in ms, p50: " + steps.describe(xts.timelines));
      return xts.decided.median();
    } finally {
      heads.values().forEach(HeadMonitor::close);
    }
  }
}
