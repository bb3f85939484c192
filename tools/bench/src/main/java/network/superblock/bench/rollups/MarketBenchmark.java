package network.superblock.bench.rollups;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.CpuTime;
import network.superblock.bench.report.Results;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.MarketNetwork;

/** Measures the market with few users and with many. It fails unless the books balance. */
public final class MarketBenchmark implements Benchmark {

  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final Duration LOAD = Duration.ofSeconds(60);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final long SEED = 1;

  private final String name;
  private final RollupClient client;
  private final List<Integer> crowds;

  /** Takes the name with which the ids of its measurements begin, and the swappers of each run. */
  public MarketBenchmark(String name, RollupClient client, List<Integer> crowds) {
    this.name = name;
    this.client = client;
    this.crowds = List.copyOf(crowds);
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var options =
        List.of(
            "-D" + DevnetHost.CLIENT + "=" + client.name(),
            "-D" + DevnetHost.HOSTING + "=PROCESSES");
    try (var devnet = DevnetProcess.start(options, results::tell)) {
      var network =
          MarketNetwork.of(
              devnet.console(),
              ChainSetup.ON_ROLLUPS.mailbox(),
              Accounts.user(0).signingKey(),
              devnet.nodes());
      for (var swappers : crowds) {
        try (var market = Market.open(network, Crowd.of(swappers), SEED)) {
          measure(market, swappers, fraction, results);
        }
      }
    }
  }

  private void measure(Market market, int swappers, RunFraction fraction, Results results)
      throws InterruptedException {
    market.start();
    Thread.sleep(fraction.of(WARM_UP));
    var begin = Instant.now();
    var processor = CpuTime.millis();
    Thread.sleep(fraction.of(LOAD));
    var end = Instant.now();
    processor = CpuTime.millis() - processor;
    market.stop(PATIENCE);

    var numbers = new MarketNumbers(name, swappers, results);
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
    results.tell("  the books balance after %d commits".formatted(books.committed().size()));
  }
}
