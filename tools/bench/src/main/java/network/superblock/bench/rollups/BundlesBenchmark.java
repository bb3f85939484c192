package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.XtWallets.Workload;

/** Compares bundles with bundles of one xT, on two geths with verifying geths and 1 s blocks. */
public final class BundlesBenchmark implements Benchmark {

  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final Map<Workload, Integer> SPEED_UPS =
      new EnumMap<>(Map.of(Workload.TRANSFER, 10, Workload.PINGPONG, 6, Workload.CHAINED, 1));

  /** The numbers of one network. Rates are committed xTs a second. */
  private record Run(Map<Workload, Double> rates, double lightLoad, double medianMillis) {

    double rate(Workload workload) {
      return requireNonNull(rates.get(workload));
    }
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var single = run(1, Optional.empty(), fraction, results);
    var bundled = run(256, Optional.of(single.lightLoad()), fraction, results);
    for (var workload : SPEED_UPS.keySet()) {
      var what =
          "%s: %.1f xTs/s, in bundles of one %.1f"
              .formatted(workload, bundled.rate(workload), single.rate(workload));
      results.add(
          Measurement.of(
                  "bundles." + workload, what, bundled.rate(workload) / single.rate(workload), "x")
              .against(Target.atLeast(requireNonNull(SPEED_UPS.get(workload)))));
    }
    var what =
        "decision at %.1f xTs/s, p50: %.0f ms, in bundles of one %.0f"
            .formatted(single.lightLoad(), bundled.medianMillis(), single.medianMillis());
    results.add(
        Measurement.of("bundles.latency", what, bundled.medianMillis() / single.medianMillis(), "x")
            .against(Target.atMost(1.3)));
  }

  private static Run run(
      int size, Optional<Double> lightLoad, RunFraction fraction, Results results)
      throws Exception {
    var options =
        List.of(
            "-D" + DevnetHost.CLIENT + "=GETH",
            "-D" + DevnetHost.HOSTING + "=PROCESSES",
            "-D" + DevnetHost.BUNDLE_SIZE + "=" + size);
    try (var devnet = DevnetProcess.start(options, results::tell);
        var wallets = new XtWallets(devnet)) {
      results.tell("  warms up");
      wallets.saturate(Workload.TRANSFER, fraction.of(LOAD));
      var rates = new EnumMap<Workload, Double>(Workload.class);
      for (var workload : SPEED_UPS.keySet()) {
        rates.put(
            workload, wallets.measure(workload, fraction.of(LOAD), results::tell).perSecond());
      }
      // A tenth of the slower network's rate, so that neither network has a backlog.
      var light = lightLoad.orElse(requireNonNull(rates.get(Workload.PINGPONG)) / 10);
      return new Run(
          rates, light, wallets.trickle(light, fraction.of(LOAD.multipliedBy(2))).median());
    }
  }
}
