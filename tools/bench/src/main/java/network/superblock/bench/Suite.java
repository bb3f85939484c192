package network.superblock.bench;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import network.superblock.bench.admission.AdmissionBenchmark;
import network.superblock.bench.assembly.AssemblyBenchmark;
import network.superblock.bench.attacks.BlockDelayBenchmark;
import network.superblock.bench.attacks.StarvationBenchmark;
import network.superblock.bench.decision.DecisionBenchmark;
import network.superblock.bench.network.IdleBenchmark;
import network.superblock.bench.preconfirmation.GossipBenchmark;
import network.superblock.bench.rollups.BaselineBenchmark;
import network.superblock.bench.rollups.CostBenchmark;
import network.superblock.bench.rollups.MarketBenchmark;
import network.superblock.bench.rollups.OpStackBenchmark;
import network.superblock.bench.rollups.OrdersBenchmark;
import network.superblock.bench.rollups.RollupsBenchmark;
import network.superblock.bench.scale.ScaleBenchmark;
import network.superblock.devnet.network.RollupClient;

/** Names the benchmarks on the command line. */
enum Suite {
  MARKET,
  MARKET_OP_STACK,
  BASELINE,
  STARVATION,
  STARVATION_OP_STACK,
  DECISION,
  ASSEMBLY,
  ADMISSION,
  IDLE,
  ROLLUPS,
  COST,
  OP_STACK,
  ORDERS,
  DELAY,
  GOSSIP,
  SCALE;

  /** Returns the parts by which we judge the network. */
  static Set<Suite> mainParts() {
    return EnumSet.range(MARKET, STARVATION_OP_STACK);
  }

  /**
   * The markets and {@link #BASELINE} compare this build with the one in {@code baseline}. Only the
   * markets have {@code swappers}.
   */
  Benchmark benchmark(Optional<Path> baseline, List<Integer> swappers) {
    return switch (this) {
      case MARKET -> new MarketBenchmark(toString(), RollupClient.GETH, swappers, baseline);
      case MARKET_OP_STACK ->
          new MarketBenchmark(toString(), RollupClient.OP_STACK, swappers, baseline);
      case BASELINE -> new BaselineBenchmark(baseline);
      case STARVATION -> new StarvationBenchmark(toString(), RollupClient.GETH);
      case STARVATION_OP_STACK -> new StarvationBenchmark(toString(), RollupClient.OP_STACK);
      case DECISION -> new DecisionBenchmark();
      case ASSEMBLY -> new AssemblyBenchmark();
      case ADMISSION -> new AdmissionBenchmark();
      case IDLE -> new IdleBenchmark();
      case ROLLUPS -> new RollupsBenchmark();
      case COST -> new CostBenchmark();
      case OP_STACK -> new OpStackBenchmark();
      case ORDERS -> new OrdersBenchmark();
      case DELAY -> new BlockDelayBenchmark();
      case GOSSIP -> new GossipBenchmark();
      case SCALE -> new ScaleBenchmark();
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
