package network.superblock.acceptance.bank;

import java.net.URI;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;

/** Asks a rollup's own clients for their heights, and notes when any of them has a new block. */
final class HeightWatch implements AutoCloseable {
  private static final long POLL_MILLIS = 200;

  private final Arrivals blocks = new Arrivals();
  private final AtomicLong highest = new AtomicLong();
  private final ScheduledExecutorService threads;

  HeightWatch(List<URI> clients) {
    this.threads = Executors.newScheduledThreadPool(clients.size());
    for (var client : clients) {
      var node = new NodeClient(client);
      var _ =
          threads.scheduleWithFixedDelay(() -> ask(node), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void ask(NodeClient node) {
    try {
      var height = node.height();
      if (highest.getAndAccumulate(height, Math::max) < height) {
        blocks.add();
      }
    } catch (NodeException _) {
      // A client that is away shows its users no block either.
    }
  }

  Arrivals blocks() {
    return blocks;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
