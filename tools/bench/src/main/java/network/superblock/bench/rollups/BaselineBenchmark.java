package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DecisionSteps;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.devnet.network.RollupClient;
import network.superblock.ethereum.ChainId;
import network.superblock.market.ArrivalRate;

/**
 * Compares this build with another. They run back to back, because the machine's speed drifts. Each
 * gets a new devnet and the same loads in the same order.
 *
 * @param name the prefix of the measurement ids
 * @param baseline a built checkout of another commit; if empty, the benchmark is skipped
 */
public record BaselineBenchmark(
    String name, RollupClient client, WarmDevnet warm, Optional<Path> baseline)
    implements Benchmark {

  /** The warm-up transfers that each wallet commits before a build is benchmarked. */
  private static final int HISTORY = 12;

  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final int LONE_XTS = 20;
  private static final int ARRIVALS = 13;

  /** A metric compared with a baseline build. Its target is a ratio: this build / baseline. */
  private enum Compared {
    TRANSFERS("transfers a second", Target.atLeast(1)),
    DECISION("ms to a lone PingPong's decision, p50", Target.atMost(1)),
    SWAPS("swaps a second, of " + ARRIVALS + " that arrive", Target.atLeast(1));

    private final String what;

    @SuppressWarnings("ImmutableEnumChecker") // Target is immutable.
    private final Target target;

    Compared(String what, Target target) {
      this.what = what;
      this.target = target;
    }
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    if (baseline.isEmpty()) {
      results.reportProgress("  skipped, because no --baseline was given");
      return;
    }
    warm.close();
    Map<Compared, Double> theirs;
    var options = DevnetHost.inProcesses(client);
    try (var devnet = DevnetProcess.startFrom(baseline.get(), options, results::reportProgress)) {
      theirs = measureBuild(devnet, fraction, results);
    }
    measureBuild(warm.on(client, results::reportProgress), fraction, results)
        .forEach((number, ours) -> {
          var old = requireNonNull(theirs.get(number));
          var id = name + "." + number.name().toLowerCase(Locale.ROOT);
          var text = "%s: %s: %.2f, the other build %.2f".formatted(name, number.what, ours, old);
          results.add(Measurement.of(id, text, ours / old, "x").against(number.target));
        });
  }

  private Map<Compared, Double> measureBuild(
      DevnetProcess devnet, RunFraction fraction, Results results) throws Exception {
    var values = new EnumMap<Compared, Double>(Compared.class);
    if (client == RollupClient.GETH) {
      values.put(Compared.TRANSFERS, transfersPerSecond(devnet, fraction, results));
      values.put(Compared.DECISION, decisionMillis(devnet, fraction, results));
    }
    var rush = ArrivalRate.withKeys(ARRIVALS);
    var swaps =
        MarketBenchmark.runOnce(devnet, client, DevnetMarket.BUSY_POOL, rush, fraction)
            .commitsPerSecond();
    results.reportProgress("  the market: %.2f swaps/s".formatted(swaps));
    values.put(Compared.SWAPS, swaps);
    return values;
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
