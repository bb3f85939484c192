package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.XtWallets.Throughput;
import network.superblock.bench.rollups.XtWallets.Workload;
import network.superblock.ethereum.ChainId;

/**
 * Measures what xTs cost on two geths with verifying geths: their rate on a hot contract, their
 * processor time against that of bare clients, and their latency.
 *
 * @param baseline a built checkout of another commit, which gets the same load afterwards
 */
public record CostBenchmark(Optional<Path> baseline) implements Benchmark {

  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final int SINGLE_XTS = 30;
  private static final List<Integer> PERCENTS = List.of(5, 20, 40, 60, 80);

  private static final List<String> OPTIONS =
      List.of("-D" + DevnetHost.CLIENT + "=GETH", "-D" + DevnetHost.HOSTING + "=PROCESSES");

  /**
   * The numbers of one network.
   *
   * @param blocks each rollup's chain, with the part in which the transfers ran
   */
  private record Run(
      Map<Workload, Throughput> loads, List<BlockReplay> blocks, double commitMillis) {

    double rate(Workload workload) {
      return requireNonNull(loads.get(workload)).perSecond();
    }
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    Run ours;
    try (var devnet = DevnetProcess.start(OPTIONS, results::tell);
        var wallets = new XtWallets(devnet)) {
      ours = measure(devnet, wallets, fraction, results);
      latencyAgainstLoad(wallets, ours.rate(Workload.TRANSFER), fraction, results);
    }
    shareOfTransfers(ours, Workload.HOT, "all xTs on one hot contract", 50, results);
    shareOfTransfers(ours, Workload.MIXED, "one hot xT in ten", 80, results);
    var transfers = requireNonNull(ours.loads().get(Workload.TRANSFER));
    var alone = ours.blocks().stream().mapToDouble(BlockReplay::millis).sum() / transfers.count();
    var what =
        "processor time of a transfer: %.1f ms, of the clients alone %.1f"
            .formatted(transfers.processorMillis(), alone);
    results.add(
        Measurement.of("cost.processor", what, transfers.processorMillis() / alone, "x")
            .against(Target.atMost(3)));
    if (baseline.isPresent()) {
      try (var devnet = DevnetProcess.startFrom(baseline.get(), OPTIONS, results::tell);
          var wallets = new XtWallets(devnet)) {
        compare(ours, measure(devnet, wallets, fraction, results), results);
      }
    }
  }

  private static Run measure(
      DevnetProcess devnet, XtWallets wallets, RunFraction fraction, Results results)
      throws Exception {
    results.tell("  warms up");
    // The first half goes to the simulation of each new wallet, and the second to the compiler.
    wallets.saturate(Workload.TRANSFER, fraction.of(LOAD.multipliedBy(2)));
    var loads = new EnumMap<Workload, Throughput>(Workload.class);
    var blocks = new ArrayList<BlockReplay>();
    for (var chain : devnet.nodes().keySet()) {
      blocks.add(new BlockReplay(devnet, chain));
    }
    loads.put(
        Workload.TRANSFER, wallets.measure(Workload.TRANSFER, fraction.of(LOAD), results::tell));
    for (var chain : blocks) {
      chain.end();
    }
    for (var workload : List.of(Workload.HOT, Workload.MIXED, Workload.CHAINED)) {
      loads.put(workload, wallets.measure(workload, fraction.of(LOAD), results::tell));
    }
    return new Run(loads, blocks, commitMillis(devnet, fraction, results));
  }

  private static double commitMillis(DevnetProcess devnet, RunFraction fraction, Results results)
      throws Exception {
    var heads = new TreeMap<ChainId, HeadMonitor>();
    devnet.nodes().forEach((chain, node) -> heads.put(chain, new HeadMonitor(node)));
    try (var xts = new RunningXts(devnet, heads)) {
      xts.sendEvenly(fraction.of(SINGLE_XTS));
      results.tell("  one xT sent -> COMMITTED, p50: %.0f ms".formatted(xts.committed.median()));
      return xts.committed.median();
    } finally {
      heads.values().forEach(HeadMonitor::close);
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

  private static void shareOfTransfers(
      Run run, Workload workload, String name, int target, Results results) {
    var rate = run.rate(workload);
    var transfers = run.rate(Workload.TRANSFER);
    var what = "%s: %.1f xTs/s, transfers %.1f".formatted(name, rate, transfers);
    results.add(
        Measurement.of("cost." + workload, what, 100 * rate / transfers, "%")
            .against(Target.atLeast(target)));
  }

  private static void compare(Run ours, Run old, Results results) {
    for (var workload : ours.loads().keySet()) {
      var what =
          "%s: %.1f xTs/s, baseline %.1f"
              .formatted(workload, ours.rate(workload), old.rate(workload));
      var share = 100 * ours.rate(workload) / old.rate(workload);
      results.add(
          Measurement.of("cost.baseline." + workload, what, share, "%")
              .against(workload == Workload.CHAINED ? Target.atLeast(100) : Target.none()));
    }
    var what =
        "one xT sent -> COMMITTED, p50: %.0f ms, baseline %.0f"
            .formatted(ours.commitMillis(), old.commitMillis());
    results.add(
        Measurement.of(
                "cost.baseline.commit", what, 100 * ours.commitMillis() / old.commitMillis(), "%")
            .against(Target.atMost(70)));
  }
}
