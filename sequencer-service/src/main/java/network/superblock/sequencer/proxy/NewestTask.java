package network.superblock.sequencer.proxy;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs tasks on one thread. A new task replaces a task that is still queued. */
final class NewestTask implements AutoCloseable {

  private final ThreadPoolExecutor thread;

  NewestTask(String name) {
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            Thread.ofPlatform().daemon().name(name).factory(),
            new ThreadPoolExecutor.DiscardOldestPolicy());
  }

  /** Runs a task in the background, replacing any queued one. Does nothing once closed. */
  void run(Runnable task) {
    thread.execute(task);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
