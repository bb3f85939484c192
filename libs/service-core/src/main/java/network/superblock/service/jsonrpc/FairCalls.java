package network.superblock.service.jsonrpc;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import reactor.core.publisher.Mono;

/**
 * Runs a bounded number of blocking calls at a time, each on a virtual thread. Callers take turns,
 * so one caller's many calls do not stand before another's first. Safe for many threads.
 */
public final class FairCalls {

  private static final int WAITING_PER_CALLER = 256;

  private static final int WAITING = 2_048;

  /** Slow calls fill one part in this many of a paced queue's time. */
  private static final int PARTS = 3;

  private final int atATime;
  private final int perCaller;
  private final Duration slow;
  private final int pause;

  /** Beyond this number only callers with no waiting call get a place. */
  private final int maxWaiting;

  private final ThreadFactory threads;

  /** The caller whose turn is next comes first. */
  private final SequencedMap<String, Deque<Runnable>> waiting = new LinkedHashMap<>();

  private final Map<String, Integer> running = new HashMap<>();
  private int allWaiting;
  private int allRunning;

  /**
   * Makes an empty queue.
   *
   * @param name names the threads
   * @param atATime how many calls run at once
   * @param perCaller how many of them one caller may have
   * @param slow after a longer call, its caller does without that place for as long again
   */
  public FairCalls(String name, int atATime, int perCaller, Duration slow) {
    this(name, atATime, perCaller, slow, 0, WAITING);
  }

  private FairCalls(
      String name, int atATime, int perCaller, Duration slow, int pause, int maxWaiting) {
    this.maxWaiting = maxWaiting;
    this.pause = pause;
    this.atATime = atATime;
    this.perCaller = perCaller;
    this.slow = slow;
    this.threads = Thread.ofVirtual().name(name).factory();
  }

  /**
   * Makes a queue in which calls longer than {@code slow} fill a third of the time at most, however
   * many callers make them. A caller gets one place, and waits at least five times the length of
   * such a call.
   */
  public static FairCalls paced(String name, int places, Duration slow) {
    return new FairCalls(name, places, 1, slow, PARTS * places - 1, WAITING);
  }

  /** Makes a queue for calls that hold much memory, so fewer may wait. No call counts as slow. */
  public static FairCalls withShortLine(String name, int atATime, int perCaller, int maxWaiting) {
    return new FairCalls(name, atATime, perCaller, ChronoUnit.FOREVER.getDuration(), 0, maxWaiting);
  }

  /**
   * Runs a call in the caller's turn, or fails with a {@link JsonRpcException} if too many wait.
   * Cancelling drops a call that waits. A call that runs keeps its place until it ends, because the
   * execution client may go on working after its caller has hung up.
   */
  public <T> Mono<T> run(String caller, Callable<T> call) {
    // The outcome travels as a value, since Reactor would log an error that follows a cancellation.
    return Mono.<Mono<T>>create(
            sink -> {
              Runnable task = () -> sink.success(outcomeOf(call));
              if (add(caller, task)) {
                sink.onCancel(() -> drop(caller, task));
              } else {
                sink.error(JsonRpcException.limitExceeded("too many calls are waiting; slow down"));
              }
            })
        .flatMap(outcome -> outcome);
  }

  private static <T> Mono<T> outcomeOf(Callable<T> call) {
    try {
      return Mono.just(call.call());
    } catch (Exception e) {
      return Mono.error(e);
    }
  }

  private synchronized boolean add(String caller, Runnable task) {
    var own = waiting.get(caller);
    if (own != null && (own.size() >= WAITING_PER_CALLER || allWaiting >= maxWaiting)) {
      return false;
    }
    waiting.computeIfAbsent(caller, _ -> new ArrayDeque<>()).add(task);
    allWaiting++;
    startNext();
    return true;
  }

  private synchronized void drop(String caller, Runnable task) {
    var own = waiting.get(caller);
    if (own != null && own.remove(task)) {
      allWaiting--;
      if (own.isEmpty()) {
        waiting.remove(caller);
      }
    }
  }

  private void startNext() {
    if (allRunning < atATime) {
      waiting.keySet().stream()
          .filter(caller -> running.getOrDefault(caller, 0) < perCaller)
          .findFirst()
          .ifPresent(this::start);
    }
  }

  private void start(String caller) {
    var own = waiting.getOrDefault(caller, new ArrayDeque<>());
    var task = own.remove();
    if (own.isEmpty()) {
      waiting.remove(caller);
    }
    allWaiting--;
    allRunning++;
    running.merge(caller, 1, Integer::sum);
    threads.newThread(() -> serve(caller, task)).start();
  }

  /**
   * Runs a call, and lets its place rest if it was slow. The rest lets another caller make several
   * calls in a row between two slow ones of a hog.
   */
  private void serve(String caller, Runnable task) {
    var start = System.nanoTime();
    try {
      task.run();
    } finally {
      var took = Duration.ofNanos(System.nanoTime() - start);
      var rest = took.compareTo(slow) > 0 ? took.toNanos() : 0;
      sleep(rest * pause);
      ended(caller);
      sleep(rest * Math.ceilDiv(pause + 1, atATime));
      rested(caller);
    }
  }

  /**
   * Sleeps for the whole time. A thread that has just waited for a socket may wake early, so it
   * parks again.
   */
  private static void sleep(long nanos) {
    var end = System.nanoTime() + nanos;
    for (var left = nanos; left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private synchronized void ended(String caller) {
    allRunning--;
    var own = waiting.get(caller);
    if (own != null) {
      waiting.putLast(caller, own);
    }
    startNext();
  }

  private synchronized void rested(String caller) {
    running.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
    startNext();
  }
}
