package network.superblock.bench.rollups;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import network.superblock.bench.report.Latencies;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;

/** Polls an execution client and records when each new head first appears. */
public final class HeadMonitor implements AutoCloseable {

  private final NodeClient node;
  private final NavigableMap<Long, Instant> seen = new ConcurrentSkipListMap<>();
  private final Duration interval;
  private final Thread thread;

  public HeadMonitor(URI node) {
    this(node, Duration.ofMillis(25));
  }

  /** Starts polling the execution client for new heads at the given interval. */
  public HeadMonitor(URI node, Duration interval) {
    this.interval = interval;
    this.node = new NodeClient(node);
    this.thread = Thread.ofVirtual().start(this::watch);
  }

  public NodeClient node() {
    return node;
  }

  private void watch() {
    try {
      while (true) {
        poll();
        Thread.sleep(interval);
      }
    } catch (InterruptedException | NodeException.Unreachable _) {
      // The monitor or the execution client was closed, so polling stops.
    }
  }

  private void poll() {
    var head = node.height();
    var now = Instant.now();
    var last = seen.isEmpty() ? head - 1 : seen.lastKey();
    for (var next = last + 1; next <= head; next++) {
      seen.put(next, now);
    }
  }

  /** Records how late each block seen after {@code from} was, compared with its timestamp. */
  private void delaysSince(Instant from, Latencies delays) {
    seen.forEach((number, at) -> {
      if (at.isAfter(from)) {
        delays.add(Math.max(0, Duration.between(node.timestampOf(number), at).toNanos()));
      }
    });
  }

  /**
   * Records how late each block since {@code from} appeared. Also records how overdue the next
   * block is, so that a stalled chain shows up in the results.
   */
  public void delaysUntilNow(Instant from, Latencies delays) {
    var now = Instant.now();
    var head = node.height();
    var newest = node.timestampOf(head);
    var next = newest.plus(Duration.between(node.timestampOf(head - 1), newest));
    delays.add(Math.max(0, Duration.between(next, now).toNanos()));
    delaysSince(from, delays);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
