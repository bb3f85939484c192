package network.superblock.preconfirmation;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.superblock.preconfirmation.api.SdkException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks in order on its own thread, and refuses new ones when its queue is full. */
final class WriterThread implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(WriterThread.class);

  private final BlockingQueue<Task<?>> tasks;
  private final Thread thread;
  private final CompletableFuture<SdkException.Join> broken = new CompletableFuture<>();
  private volatile boolean stopped;

  private record Task<T>(Supplier<T> work, CompletableFuture<T> result) {

    void run() {
      try {
        result.complete(work.get());
      } catch (RuntimeException e) {
        result.completeExceptionally(e);
      }
    }
  }

  WriterThread(String name, int capacity) {
    this.tasks = new ArrayBlockingQueue<>(capacity);
    this.thread = Thread.ofPlatform().daemon().name(name).start(this::run);
  }

  /**
   * Queues a task for the writer thread. The future fails immediately if the queue is full, or if
   * the thread was shut down or has died.
   */
  <T> CompletableFuture<T> submit(Supplier<T> work) {
    var task = new Task<>(work, new CompletableFuture<T>());
    if (stopped) {
      task.result().completeExceptionally(end());
    } else if (!tasks.offer(task)) {
      task.result().completeExceptionally(new SdkException.Backpressure("the queue is full"));
    } else if (stopped && tasks.remove(task)) {
      task.result().completeExceptionally(end());
    }
    return task.result();
  }

  CompletableFuture<?> execute(Runnable work) {
    return submit(() -> {
      work.run();
      return true;
    });
  }

  /** Returns a future that completes if the gossip node's writer thread dies of a fatal error. */
  CompletableFuture<SdkException.Join> broken() {
    return broken.copy();
  }

  @Override
  public void close() {
    stopped = true;
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      while (!stopped) {
        var task = tasks.take();
        try {
          task.run();
        } catch (Error e) {
          breakWith(e);
          task.result().completeExceptionally(end());
        }
      }
    } catch (InterruptedException _) {
      // The writer thread is interrupted when the gossip node shuts down.
    }
    stopped = true;
    for (var left = tasks.poll(); left != null; left = tasks.poll()) {
      left.result().completeExceptionally(end());
    }
  }

  /**
   * Stops accepting tasks after a fatal error, and reports it. A task may be half done, so the
   * caller must close the preconfirmation node and start a new one.
   */
  private void breakWith(Error error) {
    log.error("the worker ended abnormally", error);
    broken.complete(new SdkException.Join("the worker ended abnormally", error));
    stopped = true;
  }

  private SdkException end() {
    return broken.isDone() ? broken.join() : new SdkException.Shutdown();
  }
}
