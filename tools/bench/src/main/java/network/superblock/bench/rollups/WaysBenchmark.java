package network.superblock.bench.rollups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.MarketOptions;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.devnet.network.RollupClient;
import network.superblock.market.ArrivalRate;
import network.superblock.market.Market;
import network.superblock.market.Trade;
import network.superblock.market.TraderRole;

/**
 * Times every way to use a network of three rollups, calm and beside a load of swaps.
 *
 * @param name the prefix of the measurement ids
 */
public record WaysBenchmark(String name, RollupClient client, MarketOptions options)
    implements Benchmark {

  /** A way to send an xT. */
  private record Way(String id, String what, TraderRole role) {}

  private static final List<Way> WAYS =
      List.of(
          new Way("move.key", "a move by key", TraderRole.MOVER),
          new Way("move.order", "a move by order", TraderRole.RELAYED_MOVER),
          new Way("move.wallet", "a move by wallet", TraderRole.SPONSORED_MOVER),
          new Way("swap.key", "a swap by key", TraderRole.SWAPPER),
          new Way("swap.order", "a swap by order", TraderRole.RELAYED_SWAPPER),
          new Way("swap.wallet", "a swap by wallet", TraderRole.SPONSORED_SWAPPER),
          new Way("swap.onchain", "a swap by on-chain order", TraderRole.ONCHAIN_SWAPPER),
          new Way("route.key", "a route by key", TraderRole.SELF_SIGNED_ROUTE_SWAPPER),
          new Way("route.order", "a route by order", TraderRole.ROUTED_SWAPPER),
          new Way("route.wallet", "a route by wallet", TraderRole.SPONSORED_ROUTE_SWAPPER),
          new Way("three", "a swap on three rollups by key", TraderRole.THREE_ROLLUP_SWAPPER));

  /** The arrivals per second of each way. Together they are a calm network's load. */
  private static final double RATE = 0.15;

  private static final String ROW = "  | %-32s | %-28s | %-28s |";

  /**
   * One cell of the table.
   *
   * @param millis the median time; NaN if nothing has succeeded
   */
  private record Timing(String id, double millis, double percentFailed) {

    @Override
    public String toString() {
      var time = (millis < 100 ? "%.1f ms" : "%.0f ms").formatted(millis);
      return percentFailed == 0 ? time : "%s, %.0f %% failed".formatted(time, percentFailed);
    }
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var flags = new ArrayList<>(DevnetHost.inProcesses(client));
    flags.add("-D" + DevnetHost.CHAINS + "=3");
    try (var devnet = DevnetProcess.start(flags, results::reportProgress);
        var users = new DevnetMarket(devnet, client, DevnetMarket.BUSY_POOL)) {
      var market = users.market();
      var length = fraction.of(options.length());
      var load = options.load();
      results.reportProgress("  funding the users and warming up");
      users.fund(Stream.concat(rates(length).stream(), Stream.of(load)).toList(), length);
      var reads = new ReadTimes(devnet, market, fraction);
      var _ = timeXts(market, fraction.of(options.warmUp()), results);

      results.reportProgress("  calm");
      var calm = timeAll(market, reads, fraction, results);
      results.reportProgress("  beside %.0f swaps a second".formatted(load.perSecond()));
      var background = market.arrive(load, length.plus(DevnetMarket.TIMEOUT));
      var loaded = timeAll(market, reads, fraction, results);
      background.stop();
      var swaps = background.awaitTrades(DevnetMarket.TIMEOUT);

      report(calm, loaded, results);
      var committed = swaps.stream().filter(Trade::committed).count();
      results.reportProgress(
          "  %d of the load's %d swaps committed".formatted(committed, swaps.size()));
      users.checkBooks(results::reportProgress);
    }
  }

  /** Returns each way's rate, which is high enough for one arrival even in a short run. */
  private static List<ArrivalRate> rates(Duration length) {
    var perSecond = Math.max(RATE, 1e3 / length.toMillis());
    return WAYS.stream().map(way -> new ArrivalRate(way.role(), perSecond)).toList();
  }

  private Map<String, Timing> timeAll(
      Market market, ReadTimes reads, RunFraction fraction, Results results)
      throws InterruptedException {
    var timings = timeXts(market, fraction.of(options.length()), results);
    var medians = reads.measure(fraction);
    timings.put("a view", new Timing("view", medians.view(), medians.percentRefused()));
    timings.put("eth_call through /rpc", new Timing("rpc", medians.rpc(), 0));
    timings.put("eth_call on the bare client", new Timing("bare", medians.bare(), 0));
    return timings;
  }

  private static Map<String, Timing> timeXts(Market market, Duration length, Results results)
      throws InterruptedException {
    var waves = rates(length).stream().map(rate -> market.arrive(rate, length)).toList();
    var timings = new LinkedHashMap<String, Timing>();
    for (var i = 0; i < WAYS.size(); i++) {
      var way = WAYS.get(i);
      var trades = waves.get(i).awaitTrades(length.plus(DevnetMarket.TIMEOUT));
      var times = new Latencies();
      var failed = 0;
      for (var trade : trades) {
        if (trade.committed()) {
          times.add(trade.time().toNanos());
        } else {
          failed++;
          results.reportProgress("    %s failed: %s".formatted(way.what(), trade.setbacks()));
        }
      }
      var median = failed == trades.size() ? Double.NaN : times.median();
      timings.put(way.what(), new Timing(way.id(), median, 100.0 * failed / trades.size()));
    }
    return timings;
  }

  private void report(Map<String, Timing> calm, Map<String, Timing> loaded, Results results) {
    calm.forEach((what, timing) -> add("calm", what, timing, results));
    loaded.forEach((what, timing) -> add("loaded", what, timing, results));
    results.reportProgress(ROW.formatted("median time", "calm", "under load"));
    calm.forEach(
        (what, timing) -> results.reportProgress(ROW.formatted(what, timing, loaded.get(what))));
  }

  private void add(String state, String what, Timing timing, Results results) {
    var id = "%s.%s.%s".formatted(name, timing.id(), state);
    var text = "%s: %s, %s".formatted(name, what, state);
    results.add(Measurement.of(id + ".p50", text + ", p50", timing.millis(), "ms"));
    if (timing.percentFailed() > 0) {
      results.add(Measurement.of(id + ".failed", text + ", failed", timing.percentFailed(), "%"));
    }
  }
}
