package network.superblock.acceptance.soak;

import static network.superblock.acceptance.TestDevnet.clientAt;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.FINALIZED;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.Endpoints;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;

/**
 * Users who submit all kinds of demo xTs at a constant rate, each when the one before has ended.
 */
final class SoakLoad implements AutoCloseable {

  private static final Duration LONGEST = Duration.ofMinutes(5);

  /** Without a fixed rate, the size of the tables would follow the speed of the machine. */
  private static final Duration SEND_INTERVAL = Duration.ofSeconds(8);

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Endpoints devnet;
  private final SuperblockClient queue;
  private final Demos demos;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private final Map<String, Integer> ends = new TreeMap<>();
  private final List<String> wrong = new ArrayList<>();
  private final Map<XtId, Demo> open = new LinkedHashMap<>();
  private int submitted;
  private volatile boolean isOver;

  /** The queue keeps an xT at least until its deadline, which lies {@code lifetime} ahead. */
  SoakLoad(Endpoints devnet, Duration lifetime) {
    this.devnet = devnet;
    this.queue = clientAt(devnet.xtQueueService());
    this.demos = new Demos(devnet.sequencers(), new SecureRandom(), lifetime);
  }

  void start() {
    for (var i = 0; i < Accounts.USERS; i++) {
      var number = i;
      threads.execute(() -> live(number));
    }
  }

  /** Stops submitting, and returns when every xT has ended or has had the time to. */
  void finish() throws InterruptedException {
    isOver = true;
    threads.shutdown();
    if (!threads.awaitTermination(2 * LONGEST.toMinutes(), TimeUnit.MINUTES)) {
      note("users who do not come to an end");
    }
    // The xTs whose users have stopped waiting share one more wait.
    try (var last = Executors.newVirtualThreadPerTaskExecutor()) {
      open().forEach((xt, kind) -> last.execute(() -> follow(kind, xt)));
    }
    open().forEach((xt, kind) -> note(kind + " " + xt + " is unfinished"));
  }

  /** An xT that does not end in time stays open. */
  private void follow(Demo kind, XtId xt) {
    try {
      ended(kind, xt, queue.waitForEnd(xt, LONGEST, _ -> {}).status());
    } catch (ApiException | XtException.TimedOut e) {
      pauseAfter(e);
    }
  }

  private void live(int number) {
    var user = Accounts.user(number);
    var kinds = Demo.values();
    var chains = List.copyOf(devnet.sequencers().keySet());
    try {
      var due = System.nanoTime();
      for (var iteration = number; !isOver; iteration++) {
        submit(kinds[iteration % kinds.length], user, chains);
        due += SEND_INTERVAL.toNanos();
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void submit(Demo kind, DevKey user, List<ChainId> chains) {
    try {
      var xt = queue.submit(demos.sign(kind, user, chains.getFirst(), chains.getLast()));
      begun(kind, xt);
      follow(kind, xt);
    } catch (ApiException | NodeException e) {
      pauseAfter(e);
    }
  }

  /** A user who is behind schedule would otherwise call a failing network without a break. */
  private void pauseAfter(RuntimeException failure) {
    failed(failure);
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void begun(Demo kind, XtId xt) {
    submitted++;
    open.put(xt, kind);
  }

  private synchronized Map<XtId, Demo> open() {
    return new LinkedHashMap<>(open);
  }

  private synchronized void failed(RuntimeException e) {
    var reason = String.valueOf(e.getMessage()).replaceAll("0x[0-9a-f]+", "0x..");
    ends.merge("no response: " + reason, 1, Integer::sum);
  }

  private synchronized void note(String what) {
    wrong.add(what);
  }

  private synchronized void ended(Demo kind, XtId xt, StatusName status) {
    open.remove(xt);
    ends.merge(kind + " " + status, 1, Integer::sum);
    if (kind.end() == ABORTED && status == FINALIZED) {
      wrong.add("%s %s must not commit".formatted(kind, xt));
    }
  }

  /** How many xTs the users submit in that time if the network keeps up with them. */
  static long plannedIn(Duration time) {
    return Accounts.USERS * time.dividedBy(SEND_INTERVAL);
  }

  synchronized long submitted() {
    return submitted;
  }

  /** How many came to which end, by kind. */
  synchronized Map<String, Integer> ends() {
    return new TreeMap<>(ends);
  }

  synchronized List<String> wrong() {
    return List.copyOf(wrong);
  }

  @Override
  public void close() {
    isOver = true;
    threads.shutdownNow();
  }
}
