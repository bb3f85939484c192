package network.superblock.bench.rollups;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.CpuTime;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.MarketNetwork;
import network.superblock.market.TraderRole;

/**
 * Measures the market with few users and with many. It fails unless the books balance.
 *
 * @param name with which the ids of its measurements begin
 * @param crowds the swappers of each run
 * @param baseline a built checkout of another commit, which gets the large crowds too
 */
public record MarketBenchmark(
    String name, RollupClient client, List<Integer> crowds, Optional<Path> baseline)
    implements Benchmark {

  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final Duration LOAD = Duration.ofSeconds(60);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final long SEED = 1;

  /** Up to this many swappers the targets are about times, and above it about rates. */
  private static final int FEW = 4;

  private static final Map<String, Target> FOR_FEW =
      Map.of(
          "swaps.p50", Target.atMost(1_000),
          "swaps.p99", Target.atMost(3_000),
          "swaps.lost", Target.atMost(0),
          "swaps.far", Target.atMost(150));
  private static final Map<String, Target> FOR_MANY =
      Map.of("swaps.baseline", Target.atLeast(5), "swaps.undisturbed", Target.atLeast(80));

  /** The pauses let this user's swaps meet every moment of a block. */
  private static final Crowd LONE_SWAPPER =
      Crowd.NOBODY.with(TraderRole.SWAPPER, 1).withPause(Duration.ofMillis(500));

  public MarketBenchmark {
    crowds = List.copyOf(crowds);
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var large = new ArrayList<MarketNumbers>();
    try (var devnet = DevnetProcess.start(options(), results::tell)) {
      for (var swappers : crowds) {
        var numbers = new MarketNumbers(name, swappers, targetsFor(swappers), results);
        measure(devnet, Crowd.of(swappers), fraction, numbers);
        if (swappers > FEW) {
          large.add(numbers);
          compareWithoutLocalTrader(devnet, fraction, numbers);
        }
      }
    }
    if (baseline.isPresent()) {
      for (var numbers : large) {
        compareWithBaseline(baseline.get(), fraction, numbers);
      }
    }
    if (client == RollupClient.GETH && crowds.stream().anyMatch(swappers -> swappers <= FEW)) {
      compareDistances(fraction, results);
    }
  }

  private Map<String, Target> targetsFor(int swappers) {
    if (swappers > FEW) {
      return FOR_MANY;
    }
    return client == RollupClient.GETH ? FOR_FEW : Map.of();
  }

  private List<String> options(String... more) {
    var options = new ArrayList<>(List.of(more));
    options.add("-D" + DevnetHost.CLIENT + "=" + client.name());
    options.add("-D" + DevnetHost.HOSTING + "=PROCESSES");
    return options;
  }

  private void compareWithoutLocalTrader(
      DevnetProcess devnet, RunFraction fraction, MarketNumbers numbers)
      throws InterruptedException {
    var crowd = Crowd.of(numbers.swappers()).with(TraderRole.LOCAL_TRADER, 0);
    var calm = valueOf("swaps", devnet, crowd, fraction);
    var what = "swaps, of the %.1f/s without the local trader".formatted(calm);
    numbers.add(
        "swaps.undisturbed", what, 100 * numbers.valueOf("swaps").orElseThrow() / calm, "%");
  }

  /** The machine's speed drifts, so our build runs both before and after the baseline. */
  private void compareWithBaseline(Path checkout, RunFraction fraction, MarketNumbers numbers)
      throws Exception {
    var crowd = Crowd.of(numbers.swappers());
    double old;
    try (var devnet = DevnetProcess.startFrom(checkout, options(), numbers.results()::tell)) {
      old = valueOf("swaps", devnet, crowd, fraction);
    }
    try (var devnet = DevnetProcess.start(options(), numbers.results()::tell)) {
      var after = valueOf("swaps", devnet, crowd, fraction);
      var ours = (numbers.valueOf("swaps").orElseThrow() + after) / 2;
      var what = "%.2f swaps/s, baseline %.2f".formatted(ours, old);
      numbers.add("swaps.baseline", what, ours / old, "x");
    }
  }

  private void compareDistances(RunFraction fraction, Results results) throws Exception {
    var near = loneSwapMillis(Duration.ZERO, fraction, results);
    var far = loneSwapMillis(Duration.ofMillis(40), fraction, results);
    var what = "a swap with rollups 40 ms away, p50: %.0f ms, near %.0f".formatted(far, near);
    new MarketNumbers(name, 1, FOR_FEW, results).add("swaps.far", what, far - near, "ms");
  }

  private double loneSwapMillis(Duration distance, RunFraction fraction, Results results)
      throws Exception {
    var options = options("-D" + DevnetHost.DISTANCE + "=" + distance);
    try (var devnet = DevnetProcess.start(options, results::tell)) {
      return valueOf("swaps.p50", devnet, LONE_SWAPPER, fraction);
    }
  }

  /** Runs a market that only serves a comparison, and returns one of its numbers. */
  private double valueOf(String id, DevnetProcess devnet, Crowd crowd, RunFraction fraction)
      throws InterruptedException {
    var numbers = new MarketNumbers(name, 0, Map.of(), new Results(_ -> {}));
    measure(devnet, crowd, fraction, numbers);
    return numbers.valueOf(id).orElseThrow(() -> new IllegalStateException("no swap committed"));
  }

  private static void measure(
      DevnetProcess devnet, Crowd crowd, RunFraction fraction, MarketNumbers numbers)
      throws InterruptedException {
    var network =
        MarketNetwork.of(
            devnet.console(),
            ChainSetup.ON_ROLLUPS.mailbox(),
            Accounts.user(0).signingKey(),
            devnet.nodes());
    try (var market = Market.open(network, crowd, SEED)) {
      measure(market, fraction, numbers);
    }
  }

  private static void measure(Market market, RunFraction fraction, MarketNumbers numbers)
      throws InterruptedException {
    market.start();
    Thread.sleep(fraction.of(WARM_UP));
    var begin = Instant.now();
    var processor = CpuTime.millis();
    Thread.sleep(fraction.of(LOAD));
    var end = Instant.now();
    processor = CpuTime.millis() - processor;
    market.stop(PATIENCE);

    numbers.addTrades(market.trades(), begin, end);
    numbers.add(
        "local", "blocks with a local trade", 100 * market.shareOfBlocksWithLocalTrades(), "%");
    numbers.add(
        "processor",
        "the users' own processor time, of one core",
        100 * processor / Duration.between(begin, end).toMillis(),
        "%");
    var books = market.awaitBalancedBooks(PATIENCE);
    if (!books.broken().isEmpty()) {
      throw new IllegalStateException("xTs broke: " + books.broken());
    }
    numbers
        .results()
        .tell("  the books balance after %d commits".formatted(books.committed().size()));
  }
}
