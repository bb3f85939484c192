package network.superblock.libp2p.gossip;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs tasks in order, one at a time, on another executor. */
final class SerialExecutor {

  /** The number of tasks to run before yielding the thread. */
  private static final int BATCH_SIZE = 64;

  private final Executor threads;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();

  SerialExecutor(Executor threads) {
    this.threads = threads;
  }

  /** Runs a task after all earlier ones. The caller must limit how many tasks wait. */
  void execute(Runnable task) {
    tasks.add(task);
    if (waiting.getAndIncrement() == 0) {
      threads.execute(this::drain);
    }
  }

  /** Runs one batch of tasks, and reschedules itself if more are waiting. */
  private void drain() {
    var done = 0;
    try {
      do {
        done++;
        tasks.remove().run();
      } while (done < BATCH_SIZE && done < waiting.get());
    } finally {
      // Schedule the remaining queued tasks even if one task has thrown.
      if (waiting.addAndGet(-done) > 0) {
        threads.execute(this::drain);
      }
    }
  }
}
