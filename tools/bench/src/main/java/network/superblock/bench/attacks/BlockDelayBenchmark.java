package network.superblock.bench.attacks;

import static java.util.Objects.requireNonNull;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.Submissions;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.bench.rollups.BareClient;
import network.superblock.bench.rollups.HeadMonitor;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;

/**
 * Measures how much each {@link HostileInput} delays a rollup's blocks, compared with a plain geth
 * that gets the same transactions. Each input lasts only a few dozen blocks, so the p99 equals the
 * maximum.
 */
public final class BlockDelayBenchmark implements Benchmark {

  private static final int ROUNDS = 4;
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final int KEYS = 1_000;
  private static final Rollup ATTACKED = Rollup.number(0);

  private interface Round {
    void play(HostileInput input) throws Exception;
  }

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var bare = onBareClient(fraction, results);
    var networked = onNetwork(fraction, results);
    for (var input : HostileInput.values()) {
      double alone = requireNonNull(bare.get(input));
      var what =
          "a block's delay beyond the bare client's %.0f ms, p99: %s"
              .formatted(alone, input.description());
      var extra = requireNonNull(networked.get(input)) - alone;
      results.add(
          Measurement.of("delay." + input.id(), what, extra, "ms").against(Target.atMost(250)));
    }
  }

  private static Map<HostileInput, Double> onBareClient(RunFraction fraction, Results results)
      throws Exception {
    results.reportProgress("  on a bare geth");
    try (var bare = BareClient.start(ATTACKED);
        var heads = new HeadMonitor(bare.rpc())) {
      var rollup = endpoints(bare.users(), heads, FreshKeys.funded(KEYS, List.of(bare.users())));
      return delays(
          heads,
          fraction,
          input -> {
            input.fillMempool(rollup);
            Thread.sleep(ROUND);
          });
    }
  }

  private static Map<HostileInput, Double> onNetwork(RunFraction fraction, Results results)
      throws Exception {
    var chain = ATTACKED.chain();
    var options = DevnetHost.inProcesses(RollupClient.GETH);
    try (var devnet = DevnetProcess.start(options, results::reportProgress);
        var heads = new HeadMonitor(requireNonNull(devnet.nodes().get(chain)))) {
      var demos = new Demos(devnet.sequencers(), new SecureRandom());
      var keys =
          FreshKeys.funded(KEYS, devnet.sequencers().keySet().stream().map(demos::rollup).toList());
      var rollup = endpoints(demos.rollup(chain), heads, keys);
      var network =
          new HostileInput.Network(
              requireNonNull(devnet.sequencers().get(chain)),
              Submissions.connect(devnet.xtQueueService()).xts(),
              leg -> HostileInput.xt(demos, keys, leg));
      return delays(
          heads,
          fraction,
          input -> {
            input.fillMempool(rollup);
            input.attack(network, ROUND);
          });
    }
  }

  private static HostileInput.RollupEndpoints endpoints(
      NodeClient sequencer, HeadMonitor heads, FreshKeys keys) {
    var creation = Bytecode.creationOf(new Bytecode().op(Op.INVALID).bytes());
    var burner = Accounts.owner().transact(sequencer, Optional.empty(), creation, 100_000);
    return new HostileInput.RollupEndpoints(
        sequencer, heads.node(), keys, burner.created().orElseThrow());
  }

  private static Map<HostileInput, Double> delays(
      HeadMonitor heads, RunFraction fraction, Round round) throws Exception {
    var worst = new EnumMap<HostileInput, Double>(HostileInput.class);
    for (var input : HostileInput.values()) {
      var from = Instant.now();
      for (var i = 0; i < fraction.of(ROUNDS); i++) {
        round.play(input);
      }
      var delays = new Latencies();
      heads.delaysUntilNow(from, delays);
      worst.put(input, delays.percentile(99));
    }
    return worst;
  }
}
