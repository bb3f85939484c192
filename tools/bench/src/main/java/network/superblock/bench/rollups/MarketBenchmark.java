package network.superblock.bench.rollups;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.bench.Benchmark;
import network.superblock.bench.MarketOptions;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.MarketRun;
import network.superblock.bench.network.ServiceWork;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.devnet.network.RollupClient;
import network.superblock.market.ArrivalRate;
import network.superblock.market.Crowd;
import network.superblock.market.TraderRole;

/**
 * Measures the swap market at each arrival rate. Fails if token balances do not add up.
 *
 * @param name the prefix of the measurement ids
 */
public record MarketBenchmark(
    String name, RollupClient client, WarmDevnet warm, MarketOptions options) implements Benchmark {

  /** A swap rate is sustainable if this percentage of swaps commits within three blocks. */
  private static final double PERCENT_TIMELY = 95;

  /** Two slots, so that the work of each slot counts in full. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(24);

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var devnet = warm.on(client, results::reportProgress);
    var _ = measure(devnet, warm.marketOn(client, results::reportProgress), fraction, results);
  }

  /** Measures an idle market, and then each rate. Returns the runs of each rate. */
  Map<ArrivalRate, List<MarketRun>> measure(
      DevnetProcess devnet, DevnetMarket market, RunFraction fraction, Results results)
      throws IOException, InterruptedException {
    var length = fraction.of(options.length());
    results.reportProgress("  warming up and funding the users");
    market.prepare(options.rates(), length, fraction.of(options.warmUp()));
    var idle = idleWork(devnet, fraction.of(IDLE_TIME));
    MarketNumbers.addWork(name + ".idle", "a second", idle, idle.time().toMillis() / 1e3, results);
    var runs = new LinkedHashMap<ArrivalRate, List<MarketRun>>();
    var capacities = new TreeMap<String, Double>();
    for (var rate : options.rates()) {
      var kind = name + "." + kindOf(rate);
      var id = name + "." + idOf(rate);
      try {
        var before = ServiceWork.of(devnet);
        var run = market.run(rate, length);
        var work = ServiceWork.of(devnet).since(before);
        runs.computeIfAbsent(rate, _ -> new ArrayList<>()).add(run);
        var numbers = new MarketNumbers(id, run, results);
        numbers.addSwaps();
        numbers.addLocalUsers(market.localInclusionIn(run), work, market.blockTime());
        numbers.addWork(work.beyond(idle));
        capacities.merge(
            kind, run.percentTimely() >= PERCENT_TIMELY ? rate.perSecond() : 0, Math::max);
      } catch (IOException | RuntimeException e) {
        results.failed(id, e);
      }
    }
    capacities.forEach((kind, rate) ->
        results.add(
            Measurement.of(
                kind + ".capacity", kind + ": capacity, among these rates", rate, "/s")));
    market.checkBooks(results::reportProgress);
    return runs;
  }

  /** Names an arrival rate in the ids of measurements, such as {@code keys.4}. */
  static String idOf(ArrivalRate rate) {
    return kindOf(rate)
        + "."
        + BigDecimal.valueOf(rate.perSecond()).stripTrailingZeros().toPlainString();
  }

  private static String kindOf(ArrivalRate rate) {
    return rate.role() == TraderRole.SWAPPER ? "keys" : "orders";
  }

  /** Measures the work of a network on which only the local trader swaps. */
  private static ServiceWork idleWork(DevnetProcess devnet, Duration time)
      throws IOException, InterruptedException {
    var before = ServiceWork.of(devnet);
    Thread.sleep(time);
    return ServiceWork.of(devnet).since(before);
  }

  /** Runs simulated users' swaps on a devnet for up to a minute, and returns the results. */
  static MarketRun runOnce(
      DevnetProcess devnet,
      RollupClient client,
      Crowd crowd,
      ArrivalRate rate,
      RunFraction fraction)
      throws InterruptedException {
    var length = fraction.of(Duration.ofMinutes(1));
    try (var market = new DevnetMarket(devnet, client, crowd)) {
      market.prepare(List.of(rate), length, length.dividedBy(2));
      var run = market.run(rate, length);
      market.checkBooks(_ -> {});
      return run;
    }
  }
}
