package network.superblock.bench.preconfirmation;

import java.time.Duration;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.preconfirmation.EventSubscription;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** Measures a preconfirmation's gossip latency through a line of three validating nodes. */
public final class GossipBenchmark implements Benchmark {

  private static final int WARM_UP = 300;
  private static final int MESSAGES = 700;
  private static final double MAX_MILLIS = 5;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(10);

  @Override
  public void run(RunFraction fraction, Results results) throws InterruptedException {
    var warmUp = fraction.of(WARM_UP);
    var blocks = new CommitmentChain().next(warmUp + fraction.of(MESSAGES));
    var latencies = new Latencies();
    try (var first = LocalNode.start(LocalNode.HOST, CommitmentChain.config());
        var middle = LocalNode.start(LocalNode.HOST, CommitmentChain.config());
        var last = LocalNode.start(LocalNode.HOST, CommitmentChain.config());
        var events = last.sdk().subscribe()) {
      first.connect(middle);
      middle.connect(last);
      for (var block : blocks.subList(0, warmUp)) {
        send(first, block, events);
      }
      for (var block : blocks.subList(warmUp, blocks.size())) {
        latencies.add(send(first, block, events));
      }
    }
    results.add(
        Measurement.of(
                "preconfirmation.hops.p50",
                "commitment of 382 bytes gossiped over 2 hops and validated, p50",
                latencies.median(),
                "ms")
            .against(Target.atMost(MAX_MILLIS)));
    results.add(
        Measurement.of(
            "preconfirmation.hops.p99",
            "commitment of 382 bytes gossiped over 2 hops and validated, p99",
            latencies.percentile(99),
            "ms"));
  }

  private static long send(LocalNode from, SignedCommitment commitment, EventSubscription events)
      throws InterruptedException {
    Thread.sleep(PAUSE);
    var begin = System.nanoTime();
    var published = from.sdk().publish(commitment);
    while (true) {
      var event = events.nextEvent(TIMEOUT);
      if (event.isEmpty()) {
        throw new IllegalStateException("a commitment did not arrive");
      }
      if (event.get() instanceof SdkEvent.CommitmentAccepted(var known, _)
          && known.signed().equals(commitment)) {
        break;
      }
    }
    var elapsed = System.nanoTime() - begin;
    published.join();
    return elapsed;
  }
}
