package network.superblock.service.inbox;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import network.superblock.service.clock.ObservableClock;
import network.superblock.service.lifecycle.Threads;

/**
 * A bounded queue of messages and timers, which one thread handles in batches. They are ordered by
 * a message's arrival time and a timer's due time. Producers block while the inbox is full. If the
 * handler throws, the inbox stops permanently.
 */
public final class Inbox<E> implements AutoCloseable {

  // The inbox rechecks its timers at least this often, because the system clock may jump.
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);
  private static final Comparator<Entry<?>> BY_DUE =
      Comparator.<Entry<?>, Instant>comparing(Entry::due).thenComparingLong(Entry::order);

  /** Handles events on the inbox's thread. */
  public interface BatchConsumer<E> {
    /** Handles a non-empty batch of events, and blocks until their effects are durable. */
    void accept(List<E> events) throws Exception;
  }

  private record Entry<E>(Instant due, long order, E event) {}

  private final InboxOptions options;
  private final InstantSource clock;
  private final Queue<Entry<E>> messages = new ArrayDeque<>();
  private final Queue<Entry<E>> timers = new PriorityQueue<>(BY_DUE);
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();
  private final Thread thread;
  private long order;
  private boolean closed;

  private Inbox(InboxOptions options, InstantSource clock, BatchConsumer<E> consumer) {
    this.options = options;
    this.clock = clock;
    this.thread =
        Thread.ofPlatform().daemon().name(options.name() + "-inbox").unstarted(() -> run(consumer));
  }

  /** Starts the inbox's thread. */
  public static <E> Inbox<E> start(
      InboxOptions options, InstantSource clock, BatchConsumer<E> consumer) {
    var inbox = new Inbox<>(options, clock, consumer);
    if (clock instanceof ObservableClock announced) {
      announced.onMove(inbox::wake);
    }
    inbox.thread.start();
    return inbox;
  }

  /**
   * Adds a message, and blocks while the inbox is full.
   *
   * @throws InboxStoppedException if the inbox is closed or has failed, also while waiting
   */
  public synchronized void put(E message) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (!offer(message)) {
      wait();
    }
  }

  /**
   * Adds a message unless the inbox is full. The inbox's own thread may always add one.
   *
   * @throws InboxStoppedException if the inbox is closed or has failed
   */
  public synchronized boolean offer(E message) {
    if (!Thread.currentThread().equals(thread)) {
      if (closed) {
        throw new InboxStoppedException(options.name());
      }
      if (messages.size() >= options.capacity()) {
        return false;
      }
    }
    messages.add(new Entry<>(clock.instant(), order++, message));
    notifyAll();
    return true;
  }

  /**
   * Sets a timer that delivers an event, unless the inbox is closed. Timers cannot be cancelled, so
   * the event must let its handler detect that it is stale.
   */
  public synchronized void at(Instant instant, E event) {
    if (closed) {
      return;
    }
    timers.add(new Entry<>(instant, order++, event));
    notifyAll();
  }

  public synchronized int depth() {
    return messages.size();
  }

  /**
   * Blocks until {@code depth} messages wait, the inbox is closed, or the timeout has passed in
   * real time. A handler calls it to let its next batch grow.
   */
  public synchronized void awaitDepth(int depth, Duration timeout) throws InterruptedException {
    var end = System.nanoTime() + timeout.toNanos();
    while (!closed && messages.size() < depth && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  /** Completes when the inbox has ended, with the failure if there was one. */
  public CompletionStage<Optional<Throwable>> ended() {
    return ended.minimalCompletionStage();
  }

  /** Closes the inbox: rejects new messages, drops timers, and waits for the backlog to drain. */
  @Override
  public void close() {
    refuseMore();
    if (!Thread.currentThread().equals(thread)) {
      ended.join();
    }
  }

  /** Closes the inbox without waiting for its work: the running batch is interrupted. */
  public void abort() {
    synchronized (this) {
      refuseMore();
      messages.clear();
    }
    Threads.stop(thread);
  }

  private synchronized void refuseMore() {
    closed = true;
    timers.clear();
    notifyAll();
  }

  private synchronized void wake() {
    notifyAll();
  }

  private void run(BatchConsumer<E> consumer) {
    try {
      for (var batch = awaitBatch(); !batch.isEmpty(); batch = awaitBatch()) {
        consumer.accept(batch);
      }
      ended.complete(Optional.empty());
    } catch (Exception | Error failure) {
      refuseMore();
      ended.complete(Optional.of(failure));
    }
  }

  /**
   * Waits for the next batch of events, which is empty only once the inbox is closed and drained.
   */
  private synchronized List<E> awaitBatch() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (true) {
      var now = clock.instant();
      var batch = new ArrayList<E>();
      while (batch.size() < options.maxBatch()) {
        var next = (isTimerNext(now) ? timers : messages).poll();
        if (next == null) {
          break;
        }
        batch.add(next.event());
      }
      if (!batch.isEmpty() || closed) {
        notifyAll();
        return batch;
      }
      var timer = timers.peek();
      if (timer == null) {
        wait();
      } else if (timer.due().isAfter(now.plus(LONGEST_WAIT))) {
        wait(LONGEST_WAIT.toMillis());
      } else {
        TimeUnit.NANOSECONDS.timedWait(this, Duration.between(now, timer.due()).toNanos());
      }
    }
  }

  private boolean isTimerNext(Instant now) {
    var timer = timers.peek();
    if (timer == null || timer.due().isAfter(now)) {
      return false;
    }
    return messages.isEmpty() || BY_DUE.compare(timer, messages.element()) < 0;
  }
}
