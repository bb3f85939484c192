package network.superblock.bench.rollups;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.XtWallets.Workload;
import network.superblock.devnet.network.RollupClient;
import network.superblock.ethereum.ChainId;

/**
 * Compares this build with another: transfers and a lone PingPong on geth, and the relayer's orders
 * on the OP Stack. The machine's speed drifts, so our build runs before and after the other one.
 *
 * @param baseline a built checkout of another commit; without one there is nothing to measure
 */
public record BaselineBenchmark(Optional<Path> baseline) implements Benchmark {

  /** Each wallet commits this many transfers first, so that both builds are equally warm. */
  private static final int HISTORY = 12;

  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final int LONE_XTS = 20;

  private record OnGeth(double transfersPerSecond, double decisionMillis) {}

  private interface Turn<T> {
    T on(DevnetProcess devnet) throws Exception;
  }

  private record Turns<T>(T before, T baseline, T after) {

    /** Divides the mean of our two values by the baseline's. */
    Measurement ratio(String id, String what, ToDoubleFunction<T> number) {
      var first = number.applyAsDouble(before);
      var last = number.applyAsDouble(after);
      var old = number.applyAsDouble(baseline);
      var text = "%s: %.1f and %.1f, baseline %.1f".formatted(what, first, last, old);
      return Measurement.of("baseline." + id, text, (first + last) / 2 / old, "x");
    }
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    if (baseline.isEmpty()) {
      results.tell("  is left out, because no --baseline was given");
      return;
    }
    var geth = inTurns(RollupClient.GETH, devnet -> onGeth(devnet, fraction, results), results);
    results.add(
        geth.ratio("transfers", "transfers a second", OnGeth::transfersPerSecond)
            .against(Target.atLeast(1)));
    results.add(
        geth.ratio("decision", "ms to a lone PingPong's decision, p50", OnGeth::decisionMillis)
            .against(Target.atMost(1)));
    var orders =
        inTurns(
            RollupClient.OP_STACK,
            devnet -> OrdersBenchmark.perSecond(devnet, fraction, results),
            results);
    results.add(
        orders
            .ratio("orders", "orders a second on the OP Stack", Double::doubleValue)
            .against(Target.atLeast(3)));
  }

  private <T> Turns<T> inTurns(RollupClient client, Turn<T> turn, Results results)
      throws Exception {
    var options = DevnetHost.inProcesses(client);
    var before = ours(options, turn, results);
    T old;
    try (var devnet = DevnetProcess.startFrom(baseline.orElseThrow(), options, results::tell)) {
      old = turn.on(devnet);
    }
    return new Turns<>(before, old, ours(options, turn, results));
  }

  private static <T> T ours(List<String> options, Turn<T> turn, Results results) throws Exception {
    try (var devnet = DevnetProcess.start(options, results::tell)) {
      return turn.on(devnet);
    }
  }

  private static OnGeth onGeth(DevnetProcess devnet, RunFraction fraction, Results results)
      throws Exception {
    try (var wallets = new XtWallets(devnet)) {
      results.tell("  warms up");
      wallets.commitEach(fraction.of(HISTORY));
      var transfers = wallets.measure(Workload.TRANSFER, fraction.of(LOAD), results::tell);
      return new OnGeth(transfers, decisionMillis(devnet, fraction, results));
    }
  }

  private static double decisionMillis(DevnetProcess devnet, RunFraction fraction, Results results)
      throws Exception {
    var heads = new TreeMap<ChainId, HeadMonitor>();
    devnet.nodes().forEach((chain, node) -> heads.put(chain, new HeadMonitor(node)));
    try (var xts = new RunningXts(devnet, heads)) {
      xts.sendEvenly(fraction.of(LONE_XTS));
      results.tell(
          "  a lone PingPong, p50: decided after %.0f ms, COMMITTED after %.0f"
              .formatted(xts.decided.median(), xts.committed.median()));
      return xts.decided.median();
    } finally {
      heads.values().forEach(HeadMonitor::close);
    }
  }
}
