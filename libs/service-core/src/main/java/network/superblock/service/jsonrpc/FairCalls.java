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

  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  /**
   * Bounds the calls that wait.
   *
   * @param length beyond this number only callers with no waiting call get in
   * @param reserved the last free places, which only callers with no running call get
   * @param target nobody gets in behind a call that has waited for longer
   */
  private record Line(int length, int reserved, Duration target) {
    static final Line LONG = new Line(WAITING, 0, FOREVER);
  }

  private record Call(Runnable task, long sinceNanos) {}

  private final int atATime;
  private final int perCaller;
  private final Duration slow;
  private final int pause;
  private final Line line;
  private final ThreadFactory threads;

  /** The caller whose turn is next comes first. */
  private final SequencedMap<String, Deque<Call>> waiting = new LinkedHashMap<>();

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
    this(name, atATime, perCaller, slow, 0, Line.LONG);
  }

  private FairCalls(String name, int atATime, int perCaller, Duration slow, int pause, Line line) {
    this.line = line;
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
    return new FairCalls(name, places, 1, slow, PARTS * places - 1, Line.LONG);
  }

  /**
   * Makes a queue that refuses a call rather than let it wait for long. Once half of the places are
   * taken, the others go only to callers who have none. So a few callers with slow calls neither
   * hold all places nor get others refused.
   *
   * @param maxWaiting beyond this number only callers with no waiting call get into the line
   * @param target a call is refused at once if one that comes before it has waited for longer
   */
  public static FairCalls withShortLine(String name, int atATime, int maxWaiting, Duration target) {
    return new FairCalls(
        name, atATime, atATime, FOREVER, 0, new Line(maxWaiting, atATime / 2, target));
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
              var task = new Call(() -> sink.success(outcomeOf(call)), System.nanoTime());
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

  private synchronized boolean add(String caller, Call task) {
    var own = waiting.get(caller);
    if (own != null && (own.size() >= WAITING_PER_CALLER || allWaiting >= line.length())) {
      return false;
    }
    if (!line.target().equals(FOREVER) && isBehindLateCall(caller)) {
      return false;
    }
    waiting.computeIfAbsent(caller, _ -> new ArrayDeque<>()).add(task);
    allWaiting++;
    startNext();
    return true;
  }

  /** Looks at the calls that come first: the caller's own, and those of callers without a place. */
  private boolean isBehindLateCall(String caller) {
    var limit = System.nanoTime() - line.target().toNanos();
    return waiting.entrySet().stream()
        .filter(each -> each.getKey().equals(caller) || !running.containsKey(each.getKey()))
        .anyMatch(each -> each.getValue().element().sinceNanos() - limit < 0);
  }

  private synchronized void drop(String caller, Call task) {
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
      var share = allRunning < atATime - line.reserved() ? perCaller : 1;
      waiting.keySet().stream()
          .filter(caller -> running.getOrDefault(caller, 0) < share)
          .findFirst()
          .ifPresent(this::start);
    }
  }

  private void start(String caller) {
    var own = waiting.getOrDefault(caller, new ArrayDeque<>());
    var task = own.remove().task();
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
