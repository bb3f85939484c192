package network.superblock.bench.attacks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.HeadMonitor;
import network.superblock.bench.rollups.XtWallets;
import network.superblock.devnet.network.RollupClient;

/**
 * Measures what 200 honest wallets still commit under each {@link Attack}, and how late the blocks
 * are. The wallets never stop, and a calm period lies before and behind each attack.
 *
 * @param name with which the ids of its measurements begin
 */
public record StarvationBenchmark(String name, RollupClient client, WarmDevnet warm)
    implements Benchmark {

  private static final Duration ATTACK = Duration.ofMinutes(1);
  private static final Duration CALM = Duration.ofSeconds(20);

  /** The load needs this long to become steady, at its start and behind an attack. */
  private static final Duration SETTLING = Attacker.AFTERMATH.plusSeconds(2);

  /** These commits give each honest wallet its credit, and warm the services up. */
  private static final int HISTORY = 12;

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var devnet = warm.on(client, results::tell);
    try (var honest = new XtWallets(devnet);
        var attacker = new Attacker(devnet, client);
        var blocks = new Blocks(devnet)) {
      results.tell("  warms up, and gives the wallets a history");
      attacker.establish();
      honest.commitEach(fraction.of(HISTORY));
      try (var load = honest.startTransfers()) {
        Thread.sleep(SETTLING);
        var before = calmRate(load, blocks, fraction);
        for (var attack : Attack.values()) {
          var attacked = attack(attack, attacker, load, blocks, fraction.of(ATTACK), results);
          var after = calmRate(load, blocks, fraction);
          // The mean takes out the machine's drift. But damage that lasts must not lower the bar.
          var calm = Math.max(before, (before + after) / 2);
          results.tell("  without the attack: %.1f/s before, %.1f after".formatted(before, after));
          report(attack, attacked, calm, blocks.calmDelay(), results);
          before = after;
        }
      }
    }
  }

  private static double calmRate(XtWallets.Load load, Blocks blocks, RunFraction fraction)
      throws InterruptedException {
    var from = Instant.now();
    var rate = load.rateOver(fraction.of(CALM));
    blocks.noteCalmSince(from);
    return rate;
  }

  /** Holds what honest users met under an attack. Times are in milliseconds. */
  private record Attacked(double rate, double blockDelay, double slowestNewcomer) {}

  private static Attacked attack(
      Attack attack,
      Attacker attacker,
      XtWallets.Load load,
      Blocks blocks,
      Duration time,
      Results results)
      throws Exception {
    var from = Instant.now();
    try (var threads = Executors.newScheduledThreadPool(Attacker.NEWCOMERS + 1)) {
      var outcome = threads.submit(() -> attacker.run(attack, time));
      var newcomers = new ArrayList<Future<Duration>>();
      for (var i = 1; i <= Attacker.NEWCOMERS; i++) {
        var delay = time.toMillis() * i / (Attacker.NEWCOMERS + 1);
        newcomers.add(threads.schedule(attacker::timeOfANewcomer, delay, TimeUnit.MILLISECONDS));
      }
      var rate = load.rateOver(time);
      Thread.sleep(SETTLING);
      var delay = blocks.delaySince(from);
      results.tell("  " + attack.id() + ": " + outcome.get());
      var slowest = 0L;
      for (var newcomer : newcomers) {
        slowest = Math.max(slowest, newcomer.get().toMillis());
      }
      return new Attacked(rate, delay, (double) slowest);
    }
  }

  private void report(
      Attack attack, Attacked attacked, double calmRate, double calmDelay, Results results) {
    var id = name + "." + attack.id();
    var rate = "%s: %s; honest xTs, of %.1f/s".formatted(name, attack.description(), calmRate);
    results.add(
        Measurement.of(id, rate, 100 * attacked.rate() / calmRate, "%")
            .against(Target.atLeast(70)));
    var delay = "    a block's delay beyond the %.0f ms without it, p99".formatted(calmDelay);
    results.add(
        Measurement.of(id + ".delay", delay, attacked.blockDelay() - calmDelay, "ms")
            .against(Target.atMost(250)));
    var first = "    a new honest wallet's first xT, the slowest of " + Attacker.NEWCOMERS;
    var hasTarget = client == RollupClient.GETH && !attack.crowdsNewcomers();
    results.add(
        Measurement.of(id + ".first", first, attacked.slowestNewcomer(), "ms")
            .against(hasTarget ? Target.atMost(5_000) : Target.none()));
  }

  /** Watches all rollups. A delay is the p99 of the rollup whose blocks were latest, in ms. */
  private static final class Blocks implements AutoCloseable {

    private record Watched(HeadMonitor heads, Latencies calm) {}

    private final List<Watched> rollups;

    Blocks(DevnetProcess devnet) {
      this.rollups =
          devnet.nodes().values().stream()
              .map(node -> new Watched(new HeadMonitor(node), new Latencies()))
              .toList();
    }

    void noteCalmSince(Instant from) {
      rollups.forEach(rollup -> rollup.heads().delaysUntilNow(from, rollup.calm()));
    }

    /** Covers all calm periods so far. */
    double calmDelay() {
      return rollups.stream().mapToDouble(it -> it.calm().percentile(99)).max().orElseThrow();
    }

    double delaySince(Instant from) {
      var worst = 0.0;
      for (var rollup : rollups) {
        var delays = new Latencies();
        rollup.heads().delaysUntilNow(from, delays);
        worst = Math.max(worst, delays.percentile(99));
      }
      return worst;
    }

    @Override
    public void close() {
      rollups.forEach(rollup -> rollup.heads().close());
    }
  }
}
