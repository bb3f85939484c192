package network.superblock.bench.attacks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import network.superblock.bench.Benchmark;
import network.superblock.bench.MarketOptions;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetMarket;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.MarketRun;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.HeadMonitor;
import network.superblock.bench.rollups.MarketNumbers;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.network.RollupClient;
import network.superblock.market.ArrivalRate;
import network.superblock.market.Trade;
import network.superblock.market.TraderRole;

/**
 * Measures honest users' throughput and block delay, first without an attacker and then under each
 * denial-of-service attack.
 *
 * @param name the prefix of the measurement ids
 */
public record StarvationBenchmark(
    String name, RollupClient client, WarmDevnet warm, MarketOptions options) implements Benchmark {

  private static final int NEWCOMERS = 3;

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var devnet = warm.on(client, results::reportProgress);
    var market = warm.marketOn(client, results::reportProgress);
    var length = fraction.of(options.attackLength());
    market.prepare(List.of(options.honestRate()), length, fraction.of(options.warmUp()));
    results.reportProgress("  funding the attackers");
    var attacks = options.attacks();
    var console = new SuperblockClient(devnet.console());
    var wallets = attacks.stream().filter(Attack::isFunded).mapToInt(Attack::wallets).sum();
    var keys =
        FreshKeys.funded(
            wallets + 1, List.of(console.rollup(Griefer.A), console.rollup(Griefer.B)));
    var griefer = new Griefer(console, client, keys.next(), market.market());
    market.market().addArrivingUsers(TraderRole.NEWCOMER, NEWCOMERS * attacks.size());
    try (var blocks = new Blocks(devnet)) {
      var calm = market.run(options.honestRate(), length);
      var calmDelay = blocks.delaySince(calm.begin());
      new MarketNumbers(name + ".calm", calm, results).addSwaps();
      for (var attack : attacks) {
        var id = name + "." + attack;
        results.reportProgress("  " + attack + ": " + attack.description());
        try {
          var attacker = new Attacker(attack, griefer, console, keys);
          attacker.earnReputation();
          var attacked = attack(attacker, market, length);
          var numbers = new MarketNumbers(id, attacked.honest(), results);
          report(numbers, calm, attacked.newcomers());
          var delay = blocks.delaySince(attacked.honest().begin()) - calmDelay;
          var what = "a block's delay beyond the calm %.0f ms, p99".formatted(calmDelay);
          results.add(numbers.measurement("delay", what, delay, "ms").against(Target.atMost(250)));
          results.reportProgress("    " + attacker.describeXts());
        } catch (ExecutionException | RuntimeException e) {
          results.failed(id, e);
        }
      }
    }
    market.checkBooks(results::reportProgress);
  }

  private record Attacked(MarketRun honest, List<Trade> newcomers) {}

  /**
   * Runs an attack alongside honest traffic. First-time users arrive in the attack's second
   * quarter, early enough that they cannot succeed just by waiting for its end.
   */
  private Attacked attack(Attacker attacker, DevnetMarket market, Duration length)
      throws InterruptedException, ExecutionException {
    var quarter = length.dividedBy(4);
    var rate = new ArrivalRate(TraderRole.NEWCOMER, 1e3 * NEWCOMERS / quarter.toMillis());
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var honest = threads.submit(() -> market.run(options.honestRate(), length));
      var newcomers =
          threads.submit(() -> {
            Thread.sleep(quarter);
            return market.market().arrive(rate, quarter).awaitTrades(DevnetMarket.TIMEOUT);
          });
      attacker.run(Instant.now().plus(length));
      return new Attacked(honest.get(), newcomers.get());
    }
  }

  private static void report(MarketNumbers numbers, MarketRun calm, List<Trade> newcomers) {
    var share = 100 * numbers.run().commitsPerSecond() / calm.commitsPerSecond();
    numbers
        .results()
        .add(
            numbers
                .measurement("kept", "honest commits, of the calm rate", share, "%")
                .against(Target.atLeast(70)));
    // Count a failed swap as a timeout, so that it does not look fast.
    var slowest =
        newcomers.stream()
            .map(it -> it.committed() ? it.time() : DevnetMarket.TIMEOUT)
            .mapToLong(Duration::toMillis)
            .max()
            .orElseThrow();
    var what =
        "a new wallet's first swap, the slowest of %d (%d committed)"
            .formatted(NEWCOMERS, newcomers.stream().filter(Trade::committed).count());
    numbers
        .results()
        .add(
            numbers
                .measurement("first", what, (double) slowest, "ms")
                .against(Target.atMost(10_000)));
    numbers.addSwaps();
  }

  /** Measures how late blocks appear after their timestamps, as the worst rollup's p99 in ms. */
  private static final class Blocks implements AutoCloseable {

    /** How often to poll for new blocks. Faster polling would take CPU time from the devnet. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final List<HeadMonitor> rollups;

    Blocks(DevnetProcess devnet) {
      this.rollups =
          devnet.nodes().values().stream().map(node -> new HeadMonitor(node, INTERVAL)).toList();
    }

    double delaySince(Instant from) {
      var worst = 0.0;
      for (var rollup : rollups) {
        var delays = new Latencies();
        rollup.delaysUntilNow(from, delays);
        worst = Math.max(worst, delays.percentile(99));
      }
      return worst;
    }

    @Override
    public void close() {
      rollups.forEach(HeadMonitor::close);
    }
  }
}
