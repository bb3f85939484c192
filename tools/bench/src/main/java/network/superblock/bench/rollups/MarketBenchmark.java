package network.superblock.bench.rollups;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.MarketOptions;
import network.superblock.bench.RunFraction;
import network.superblock.bench.SwapKind;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.MarketRun;
import network.superblock.bench.network.ServiceWork;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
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

  /** A rush has this many times the arrivals that the network commits at its best rate. */
  private static final int RUSH = 4;

  /** Two slots, so that the work of each slot counts in full. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(24);

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var devnet = warm.on(client, results::reportProgress);
    measure(devnet, warm.marketOn(client, results::reportProgress), fraction, results);
  }

  /** Measures an idle market, and then each kind of swap. */
  void measure(DevnetProcess devnet, DevnetMarket market, RunFraction fraction, Results results)
      throws IOException, InterruptedException {
    var length = fraction.of(options.length());
    results.reportProgress("  warming up and funding the users");
    var rates = Stream.of(SwapKind.values()).flatMap(kind -> options.rates(kind).stream()).toList();
    market.prepare(rates, length, fraction.of(options.warmUp()));
    var idle = idleWork(devnet, fraction.of(IDLE_TIME));
    MarketNumbers.addWork(name + ".idle", "a second", idle, idle.time().toMillis() / 1e3, results);
    var model = new CostModel(name, market.blockTime(), results);
    var best = new EnumMap<SwapKind, Double>(SwapKind.class);
    for (var kind : SwapKind.values()) {
      var runs = new Runs(name + "." + kind, devnet, market, idle, length, model, results);
      best.put(kind, runs.measure(options.rates(kind), options.rushes(kind)));
    }
    model.addBundleTime();
    if (options.openOrders() > 0) {
      measureBacklog(market, best.getOrDefault(SwapKind.ONCHAIN, 0.0), results);
    }
    market.checkBooks(results::reportProgress);
  }

  /** Measures how fast the relayer fills many on-chain orders that users have opened at once. */
  private void measureBacklog(DevnetMarket market, double bestRate, Results results)
      throws InterruptedException {
    var run = market.openTogether(options.openOrders());
    var numbers = new MarketNumbers(name + ".backlog", run, results);
    var what = "fills of %d open orders".formatted(run.trades().size());
    results.add(numbers.measurement("filled", what, run.committed().size(), "orders"));
    results.add(numbers.measurement("commits", what, run.commitsPerSecond(), "/s"));
    results.reportProgress("    setbacks: " + run.setbacks());
    if (bestRate > 0) {
      var kept = 100 * run.commitsPerSecond() / bestRate;
      results.add(
          numbers
              .measurement("kept", what + ", of the best rate", kept, "%")
              .against(Target.atLeast(80)));
    }
  }

  /**
   * The runs of one kind of swap.
   *
   * @param kind the prefix of their measurement ids, such as {@code market.keys}
   */
  private record Runs(
      String kind,
      DevnetProcess devnet,
      DevnetMarket market,
      ServiceWork idle,
      Duration length,
      CostModel model,
      Results results) {

    /** Returns the best rate; 0 if no run has succeeded. */
    double measure(List<ArrivalRate> rates, int rushes) throws InterruptedException {
      var commits = new TreeMap<Double, DoubleSummaryStatistics>();
      var capacity = 0.0;
      for (var rate : rates) {
        var id = BigDecimal.valueOf(rate.perSecond()).stripTrailingZeros().toPlainString();
        var run = run(id, rate);
        if (run.isPresent()) {
          commits
              .computeIfAbsent(rate.perSecond(), _ -> new DoubleSummaryStatistics())
              .accept(run.get().commitsPerSecond());
          capacity =
              Math.max(
                  capacity, run.get().percentTimely() >= PERCENT_TIMELY ? rate.perSecond() : 0);
        }
      }
      if (commits.isEmpty()) {
        return 0;
      }
      results.add(figure("capacity", "capacity, among these rates", capacity, "/s"));
      var best =
          commits.values().stream()
              .mapToDouble(DoubleSummaryStatistics::getAverage)
              .max()
              .orElseThrow();
      var inRush = best > 0 ? rush(rates.getFirst().role(), best, rushes) : 0;
      results.add(figure("best", "commits at the best rate", Math.max(best, inRush), "/s"));
      return Math.max(best, inRush);
    }

    /** Runs the rushes, and returns their mean commits per second; 0 if there is none. */
    private double rush(TraderRole role, double best, int rushes) throws InterruptedException {
      var rate = new ArrivalRate(role, RUSH * best);
      var commits = new DoubleSummaryStatistics();
      for (var i = 0; i < rushes; i++) {
        results.reportProgress("  a rush of %.0f arrivals a second".formatted(rate.perSecond()));
        market.fund(List.of(rate), length);
        run("rush", rate)
            .map(MarketRun::commitsPerSecond)
            .ifPresent(perSecond -> {
              commits.accept(perSecond);
              results.add(
                  figure(
                          "rush.kept",
                          "commits in a rush, of the best rate",
                          100 * perSecond / best,
                          "%")
                      .against(Target.atLeast(90)));
            });
      }
      return commits.getAverage();
    }

    /** Reports one run. Returns empty if it has failed. */
    private Optional<MarketRun> run(String id, ArrivalRate rate) throws InterruptedException {
      try {
        var before = ServiceWork.of(devnet);
        var run = market.run(rate, length);
        var work = ServiceWork.of(devnet).since(before);
        var numbers = new MarketNumbers(kind + "." + id, run, results);
        numbers.addSwaps();
        numbers.addLocalUsers(market.localInclusionIn(run), work, market.blockTime());
        numbers.addWork(work.beyond(idle));
        model.add(kind + "." + id, work.beyond(idle), run.committed().size() + 1);
        return Optional.of(run);
      } catch (IOException | RuntimeException e) {
        results.failed(kind + "." + id, e);
        return Optional.empty();
      }
    }

    private Measurement figure(String id, String what, double value, String unit) {
      return Measurement.of(kind + "." + id, kind + ": " + what, value, unit);
    }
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
