package network.superblock.bench.rollups;

import java.time.Duration;
import java.util.List;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.XtWallets.Workload;
import network.superblock.devnet.network.RollupClient;

/**
 * Measures what xTs cost on two geths with verifying geths: their rate for each workload, their
 * latency against the load, and the rate when too many are offered.
 */
public final class CostBenchmark implements Benchmark {

  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final List<Integer> PERCENTS = List.of(5, 20, 40, 60, 80);

  /** These commits make each wallet established. */
  private static final int HISTORY = 8;

  private record Share(Workload workload, String name, Target target) {}

  private static final List<Share> SHARES =
      List.of(
          new Share(Workload.HOT, "all xTs on one hot contract", Target.atLeast(50)),
          new Share(Workload.MIXED, "one hot xT in ten", Target.atLeast(80)),
          new Share(Workload.CHAINED, "chained xTs", Target.none()));

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var time = fraction.of(LOAD);
    try (var devnet =
            DevnetProcess.start(DevnetHost.inProcesses(RollupClient.GETH), results::tell);
        var wallets = new XtWallets(devnet)) {
      results.tell("  warms up");
      wallets.commitEach(fraction.of(HISTORY));
      wallets.saturate(Workload.TRANSFER, time);
      var peak = wallets.measure(Workload.TRANSFER, time, results::tell);
      results.add(Measurement.of("cost." + Workload.TRANSFER, "transfers", peak, "/s"));
      for (var share : SHARES) {
        var rate = wallets.measure(share.workload(), time, results::tell);
        var what = "%s: %.1f xTs/s, transfers %.1f".formatted(share.name(), rate, peak);
        results.add(
            Measurement.of("cost." + share.workload(), what, 100 * rate / peak, "%")
                .against(share.target()));
      }
      latencyAgainstLoad(wallets, peak, fraction, results);
      overload(wallets, peak, time, results);
    }
  }

  private static void latencyAgainstLoad(
      XtWallets wallets, double peak, RunFraction fraction, Results results) throws Exception {
    for (var percent : PERCENTS) {
      var rate = peak * percent / 100;
      var times = wallets.pace(rate, fraction.of(STEP));
      var what =
          "decision at %.0f transfers/s, p50 (p99: %.0f ms)".formatted(rate, times.percentile(99));
      results.add(Measurement.of("cost.load." + percent, what, times.median(), "ms"));
    }
  }

  private static void overload(XtWallets wallets, double peak, Duration time, Results results)
      throws Exception {
    var rates = wallets.offer(3 * peak, time);
    var what = "commits when three times the peak is offered";
    results.add(
        Measurement.of("cost.overload", what, 100 * rates.whileOffered() / peak, "%")
            .against(Target.atLeast(80)));
    var later = "    afterwards, until the backlog is gone";
    results.add(Measurement.of("cost.backlog", later, 100 * rates.afterwards() / peak, "%"));
  }
}
