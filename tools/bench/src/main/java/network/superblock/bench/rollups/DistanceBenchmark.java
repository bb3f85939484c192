package network.superblock.bench.rollups;

import java.time.Duration;
import java.util.ArrayList;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.devnet.network.RollupClient;
import network.superblock.market.ArrivalRate;
import network.superblock.market.Crowd;

/** Measures the extra latency of a single swap when the rollups are 40 ms away from Kafka. */
public final class DistanceBenchmark implements Benchmark {

  /** An arrival rate so low that two swaps are rarely in flight at once. */
  private static final ArrivalRate RATE = ArrivalRate.withKeys(0.5);

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var near = swapMillis(Duration.ZERO, fraction, results);
    var far = swapMillis(Duration.ofMillis(40), fraction, results);
    var what = "a swap with rollups 40 ms away, p50: %.0f ms, near %.0f".formatted(far, near);
    results.add(
        Measurement.of("distance.swaps", what, far - near, "ms").against(Target.atMost(150)));
  }

  private static double swapMillis(Duration distance, RunFraction fraction, Results results)
      throws Exception {
    var options = new ArrayList<>(DevnetHost.inProcesses(RollupClient.GETH));
    options.add("-D" + DevnetHost.DISTANCE + "=" + distance);
    try (var devnet = DevnetProcess.start(options, results::reportProgress)) {
      return MarketBenchmark.runOnce(devnet, RollupClient.GETH, Crowd.NOBODY, RATE, fraction)
          .times()
          .median();
    }
  }
}
