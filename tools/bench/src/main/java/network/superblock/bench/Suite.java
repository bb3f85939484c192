package network.superblock.bench;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import network.superblock.bench.age.AgeBenchmark;
import network.superblock.bench.age.AgeOptions;
import network.superblock.bench.attacks.BlockDelayBenchmark;
import network.superblock.bench.attacks.FloodBenchmark;
import network.superblock.bench.attacks.StarvationBenchmark;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.preconfirmation.GossipBenchmark;
import network.superblock.bench.rollups.BaselineBenchmark;
import network.superblock.bench.rollups.DistanceBenchmark;
import network.superblock.bench.rollups.MarketBenchmark;
import network.superblock.bench.rollups.WaysBenchmark;
import network.superblock.bench.scale.ScaleBenchmark;
import network.superblock.devnet.network.RollupClient;

/** The benchmarks that can be selected on the command line. */
enum Suite {
  BASELINE,
  MARKET,
  STARVATION,
  BASELINE_OP_STACK,
  MARKET_OP_STACK,
  STARVATION_OP_STACK,
  WAYS,
  WAYS_OP_STACK,
  DISTANCE,
  DELAY,
  GOSSIP,
  SCALE,
  AGE,
  FLOOD;

  /** Returns the benchmarks that {@code --main} selects. */
  static Set<Suite> mainParts() {
    return EnumSet.range(BASELINE, DISTANCE);
  }

  /** Returns true if the benchmark shares an already running devnet, false if it runs alone. */
  boolean sharesDevnet() {
    return EnumSet.range(BASELINE, STARVATION_OP_STACK).contains(this);
  }

  /** Creates the benchmark. {@code baseline} is another checkout to compare this build with. */
  Benchmark benchmark(
      WarmDevnet warm, Optional<Path> baseline, MarketOptions market, AgeOptions age) {
    var name = toString();
    return switch (this) {
      case BASELINE -> new BaselineBenchmark(name, RollupClient.GETH, warm, baseline, market);
      case MARKET -> new MarketBenchmark(name, RollupClient.GETH, warm, market);
      case STARVATION -> new StarvationBenchmark(name, RollupClient.GETH, warm, market);
      case BASELINE_OP_STACK ->
          new BaselineBenchmark(name, RollupClient.OP_STACK, warm, baseline, market);
      case MARKET_OP_STACK -> new MarketBenchmark(name, RollupClient.OP_STACK, warm, market);
      case STARVATION_OP_STACK ->
          new StarvationBenchmark(name, RollupClient.OP_STACK, warm, market);
      case WAYS -> new WaysBenchmark(name, RollupClient.GETH, market);
      case WAYS_OP_STACK -> new WaysBenchmark(name, RollupClient.OP_STACK, market);
      case DISTANCE -> new DistanceBenchmark();
      case DELAY -> new BlockDelayBenchmark();
      case GOSSIP -> new GossipBenchmark();
      case SCALE -> new ScaleBenchmark();
      case AGE -> new AgeBenchmark(warm, age);
      case FLOOD -> new FloodBenchmark(warm, age);
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
