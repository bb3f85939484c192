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
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.message.XtRequest;

/** PingPong xTs between two rollups, one after the other at random moments. */
final class RunningXts implements AutoCloseable {

  /** Two xTs are this far apart, plus up to as much again, which spans a block of 2 s. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private static final int BOUND_SECONDS = 60;
  private static final int USERS = Accounts.USERS - Payments.PAYERS;

  private final Demos demos;
  private final SuperblockClient queue;
  private final Decisions decisions;
  private final ChainId a;
  private final ChainId b;
  private final Map<ChainId, HeadMonitor> heads;
  private final SecureRandom random = new SecureRandom();
  private int sent;

  /** These time an xT from its submission to its decision, its status, and both receipts. */
  Latencies decided = new Latencies();

  Latencies committed = new Latencies();
  Latencies included = new Latencies();

  final List<DecisionSteps.Timeline> timelines = new ArrayList<>();

  RunningXts(DevnetProcess devnet, Map<ChainId, HeadMonitor> heads) {
    this.demos = new Demos(devnet.sequencers(), random);
    this.queue = Submissions.connect(devnet.xtQueueService());
    this.decisions = new Decisions(devnet.kafka());
    this.a = devnet.sequencers().firstKey();
    this.b = devnet.sequencers().lastKey();
    this.heads = heads;
  }

  NodeClient sequencer(ChainId chain) {
    return demos.rollup(chain);
  }

  void forget() {
    decided = new Latencies();
    committed = new Latencies();
    included = new Latencies();
  }

  /** Sends {@code count} xTs one after the other, and measures those that commit. */
  void send(int count) throws InterruptedException, ExecutionException, TimeoutException {
    for (var i = 0; i < count; i++) {
      Thread.sleep(PAUSE.plusMillis(random.nextLong(PAUSE.toMillis())));
      sendOne();
    }
  }

  /**
   * Sends {@code count} xTs one after the other, at moments that are spread evenly over a second.
   * They are the same in every run, so two runs meet the blocks alike.
   */
  void sendEvenly(int count) throws InterruptedException, ExecutionException, TimeoutException {
    for (var i = 0; i < count; i++) {
      var second = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      Thread.sleep(Duration.between(Instant.now(), second.plusMillis(1000L * i / count)));
      sendOne();
    }
  }

  /** Sends xTs until the thread is interrupted. */
  void keepSending() {
    try {
      send(Integer.MAX_VALUE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  private void sendOne() throws InterruptedException, ExecutionException, TimeoutException {
    var xt = demos.sign(Demo.PINGPONG, Accounts.user(sent++ % USERS), a, b);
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
    included.add(System.nanoTime() - begin);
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
