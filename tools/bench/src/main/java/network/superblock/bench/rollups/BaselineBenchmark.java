package network.superblock.bench.rollups;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import network.superblock.bench.Benchmark;
import network.superblock.bench.MarketOptions;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DecisionSteps;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.MarketRun;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.devnet.network.RollupClient;
import network.superblock.ethereum.ChainId;

/**
 * Compares this build with another. They run back to back, because the machine's speed drifts. Each
 * gets a new devnet and the same loads in the same order.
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

  /** A metric to compare with a baseline build. Its target is a ratio: this build / baseline. */
  private record Compared(String id, String what, Target target) {}

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    if (baseline.isEmpty()) {
      results.reportProgress("  skipped, because no --baseline was given");
      return;
    }
    warm.close();
    Map<Compared, Double> theirs;
    var flags = DevnetHost.inProcesses(client);
    try (var devnet = DevnetProcess.startFrom(baseline.get(), flags, results::reportProgress)) {
      theirs = measureBuild(name + ".other", devnet, fraction, results);
    }
    measureBuild(name + ".this", warm.on(client, results::reportProgress), fraction, results)
        .forEach((number, ours) -> {
          var old = theirs.getOrDefault(number, Double.NaN);
          var text = "%s: %s: %.2f, the other build %.2f".formatted(name, number.what(), ours, old);
          results.add(
              Measurement.of(name + "." + number.id(), text, ours / old, "x")
                  .against(number.target()));
        });
  }

  private Map<Compared, Double> measureBuild(
      String build, DevnetProcess devnet, RunFraction fraction, Results results) throws Exception {
    var values = new LinkedHashMap<Compared, Double>();
    if (client == RollupClient.GETH) {
      values.put(
          new Compared("transfers", "transfers a second", Target.atLeast(1)),
          transfersPerSecond(devnet, fraction, results));
      values.put(
          new Compared("decision", "ms to a lone PingPong's decision, p50", Target.atMost(1)),
          decisionMillis(devnet, fraction, results));
    }
    try (var market = new DevnetMarket(devnet, client, DevnetMarket.BUSY_POOL)) {
      new MarketBenchmark(build, client, warm, options)
          .measure(devnet, market, fraction, results)
          .forEach((rate, runs) -> {
            var id = MarketBenchmark.idOf(rate);
            values.put(
                new Compared(id + ".commits", id + ": commits a second", Target.atLeast(1)),
                mean(runs, MarketRun::commitsPerSecond));
            values.put(
                new Compared(id + ".p50", id + ": ms to COMMITTED, p50", Target.atMost(1)),
                mean(runs, it -> it.committed().isEmpty() ? Double.NaN : it.times().median()));
          });
    }
    return values;
  }

  private static double mean(List<MarketRun> runs, ToDoubleFunction<MarketRun> number) {
    return runs.stream().mapToDouble(number).average().orElseThrow();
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
