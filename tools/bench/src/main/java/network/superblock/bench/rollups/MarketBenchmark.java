package network.superblock.bench.rollups;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.CpuTime;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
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
 */
public record MarketBenchmark(
    String name, RollupClient client, WarmDevnet warm, List<Integer> crowds) implements Benchmark {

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
          "swaps.forfeits", Target.atMost(0));
  private static final Map<String, Target> FOR_MANY =
      Map.of("swaps.undisturbed", Target.atLeast(80));

  public MarketBenchmark {
    crowds = List.copyOf(crowds);
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var devnet = warm.on(client, results::tell);
    for (var swappers : crowds) {
      var numbers = new MarketNumbers(name, swappers, targetsFor(swappers), results);
      measure(devnet, Crowd.of(swappers), fraction, numbers);
      if (swappers > FEW) {
        compareWithoutLocalTrader(devnet, fraction, numbers);
      }
    }
  }

  private Map<String, Target> targetsFor(int swappers) {
    if (swappers > FEW) {
      return FOR_MANY;
    }
    return client == RollupClient.GETH ? FOR_FEW : Map.of();
  }

  private static void compareWithoutLocalTrader(
      DevnetProcess devnet, RunFraction fraction, MarketNumbers numbers)
      throws InterruptedException {
    var crowd = Crowd.of(numbers.swappers()).with(TraderRole.LOCAL_TRADER, 0);
    var calm = valueOf("swaps", devnet, crowd, fraction);
    var what = "swaps, of the %.1f/s without the local trader".formatted(calm);
    numbers.add(
        "swaps.undisturbed", what, 100 * numbers.valueOf("swaps").orElseThrow() / calm, "%");
  }

  /** Runs a market that only serves a comparison, and returns one of its numbers. */
  static double valueOf(String id, DevnetProcess devnet, Crowd crowd, RunFraction fraction)
      throws InterruptedException {
    var numbers = new MarketNumbers("comparison", 0, Map.of(), new Results(_ -> {}));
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
            richestUser(devnet).signingKey(),
            devnet.nodes());
    try (var market = Market.open(network, crowd, SEED)) {
      measure(market, fraction, numbers);
    }
  }

  /** A large market takes a third of a user's ether, and one devnet may see many markets. */
  private static DevKey richestUser(DevnetProcess devnet) {
    var rollup = new NodeClient(devnet.nodes().firstEntry().getValue());
    return IntStream.range(0, Accounts.USERS)
        .mapToObj(Accounts::user)
        .max(Comparator.comparing(user -> rollup.balance(user.address()).amount()))
        .orElseThrow();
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
