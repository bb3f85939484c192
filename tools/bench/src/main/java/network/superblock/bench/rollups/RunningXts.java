package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.superblock.bench.network.DecisionSteps;
import network.superblock.bench.network.Decisions;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.Submissions;
import network.superblock.bench.report.Latencies;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.message.XtRequest;

/** Sends PingPong xTs between two rollups, each after the previous one is mined. */
final class RunningXts implements AutoCloseable {

  private static final int BOUND_SECONDS = 60;

  private final Demos demos;
  private final SuperblockClient queue;
  private final Decisions decisions;
  private final ChainId a;
  private final ChainId b;
  private final Map<ChainId, HeadMonitor> heads;
  private int sent;

  /** The latencies from an xT's submission to its decision, and to the COMMITTED status. */
  final Latencies decided = new Latencies();

  final Latencies committed = new Latencies();

  final List<DecisionSteps.Timeline> timelines = new ArrayList<>();

  RunningXts(DevnetProcess devnet, Map<ChainId, HeadMonitor> heads) {
    this.demos = new Demos(devnet.sequencers(), new SecureRandom());
    this.queue = Submissions.connect(devnet.xtQueueService());
    this.decisions = new Decisions(devnet.kafka());
    this.a = devnet.sequencers().firstKey();
    this.b = devnet.sequencers().lastKey();
    this.heads = heads;
  }

  /**
   * Sends {@code count} xTs sequentially, at offsets spread evenly over a second. The offsets are
   * fixed, so every run has the same timing relative to the blocks.
   */
  void sendEvenly(int count) throws InterruptedException, ExecutionException, TimeoutException {
    for (var i = 0; i < count; i++) {
      var second = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      Thread.sleep(Duration.between(Instant.now(), second.plusMillis(1000L * i / count)));
      sendOne();
    }
  }

  private void sendOne() throws InterruptedException, ExecutionException, TimeoutException {
    var xt = demos.sign(Demo.PINGPONG, Accounts.user(sent++ % Accounts.USERS), a, b);
    var begin = System.nanoTime();
    var sentAt = Instant.now();
    queue.submit(xt);
    var admittedAt = Instant.now();
    if (!decisions.of(xt.id()).get(BOUND_SECONDS, TimeUnit.SECONDS).isCommit()) {
      return;
    }
    decided.add(System.nanoTime() - begin);
    timelines.add(new DecisionSteps.Timeline(sentAt, admittedAt, Instant.now()));
    while (!hasBeenCommitted(xt)) {
      Thread.sleep(Duration.ofMillis(5));
    }
    committed.add(System.nanoTime() - begin);
    for (var chain : Set.of(a, b)) {
      awaitReceipt(xt, chain);
    }
  }

  private boolean hasBeenCommitted(XtRequest xt) {
    return requireNonNull(queue.xts().get(xt.id()).timeline()).stream()
        .anyMatch(step -> step.event().equals("COMMITTED"));
  }

  private void awaitReceipt(XtRequest xt, ChainId chain) throws InterruptedException {
    var node = requireNonNull(heads.get(chain)).node();
    var last = Hash32.of(Keccak256.hash(xt.transactionsOn(chain).getLast().toArray()));
    while (node.blockOf(last).isEmpty()) {
      Thread.sleep(Duration.ofMillis(5));
    }
  }

  @Override
  public void close() {
    decisions.close();
  }
}
