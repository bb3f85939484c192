package network.superblock.blockstore;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import network.superblock.blockstore.domain.ChainEffect.PublishVerdict;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.service.postgres.LeaderElection;
import org.springframework.stereotype.Component;

/** The block store's metrics. Thread-safe. */
@Component
final class BlockMetrics {

  /** The per-rollup limits that make the block store ignore a record. Used as metric labels. */
  enum Limit {
    WINDOW,
    REQUESTS,
    WASTE
  }

  private final MeterRegistry meters;
  private final InstantSource clock;
  private final Timer validation;
  private final Timer verdict;
  private final Counter storedBytes;
  private final Counter recovered;
  private final Counter unrecoverable;
  private final Counter pruned;

  BlockMetrics(MeterRegistry meters, InstantSource clock, LeaderElection election) {
    this.meters = meters;
    this.clock = clock;
    this.validation =
        Timer.builder("superblock.block.validation").publishPercentileHistogram().register(meters);
    this.verdict =
        Timer.builder("superblock.block.verdict")
            .description("From reading a block to the verdict on it")
            .publishPercentileHistogram()
            .register(meters);
    this.storedBytes =
        Counter.builder("superblock.blocks.stored").baseUnit("bytes").register(meters);
    this.recovered = meters.counter("superblock.blocks.recovered", "found", "true");
    this.unrecoverable = meters.counter("superblock.blocks.recovered", "found", "false");
    // Register rare counters at 0: Prometheus sees no increase in a counter that starts at 1.
    for (var rare : List.of("rewound", "broken")) {
      meters.counter("superblock.blocks.verdicts", "verdict", rare, "reason", "none").increment(0);
    }
    this.pruned = meters.counter("superblock.blocks.pruned");
    Gauge.builder("superblock.blocks.leads", () -> election.isLeader() ? 1 : 0)
        .description("1 on the replica that validates blocks")
        .register(meters);
  }

  /** Runs a block check and records its duration. */
  <T> T timed(Supplier<T> check) {
    return validation.record(check);
  }

  /** Records the latency from reading each block to its verdict. */
  void stepped(ChainStep step) {
    var readAt = step.readAt();
    for (var effect : step.effects()) {
      if (effect instanceof PublishVerdict(var block, _) && readAt.containsKey(block.hash())) {
        verdict.record(Duration.between(readAt.get(block.hash()), clock.instant()));
      }
    }
  }

  void validated(BlockVerdict validated) {
    switch (validated) {
      case Accepted _ -> verdict("accepted", "none");
      case CandidateAccepted _ -> verdict("candidate_accepted", "none");
      case Rejected rejected -> verdict("rejected", rejected.reason());
      case BlockVerdict.Rewound _ -> verdict("rewound", "none");
      case BlockVerdict.Broken _ -> verdict("broken", "none");
      case BlockVerdict.Finalized _ -> verdict("finalized", "none");
    }
  }

  void stored(BlockWithVerdict validated) {
    if (!(validated.verdict() instanceof Rejected)) {
      storedBytes.increment(validated.block().block().size());
    }
  }

  private void verdict(String verdict, String reason) {
    meters.counter("superblock.blocks.verdicts", "verdict", verdict, "reason", reason).increment();
  }

  void requested(boolean found) {
    (found ? recovered : unrecoverable).increment();
  }

  void ignored(ChainId chain, Limit limit) {
    var name = limit.name().toLowerCase(Locale.ROOT);
    meters
        .counter("superblock.blocks.ignored", "chain", chain.toString(), "limit", name)
        .increment();
  }

  void pruned(long blocks) {
    pruned.increment((double) blocks);
  }
}
