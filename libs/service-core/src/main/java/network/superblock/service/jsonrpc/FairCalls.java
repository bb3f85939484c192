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
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs blocking calls on virtual threads with bounded concurrency. Callers are served round-robin,
 * so one caller's backlog cannot starve another. Thread-safe.
 */
public final class FairCalls {

  private static final int WAITING_PER_CALLER = 256;

  private static final int WAITING = 2_048;

  /** Throttled slow requests may run for one in this many seconds. */
  private static final int PARTS = 3;

  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  /**
   * The admission limits of the queue in which requests wait to run.
   *
   * @param length above this queue length, only callers with no waiting request are admitted
   * @param perCaller how many requests of one caller may wait
   * @param reserved how many concurrency permits are reserved for callers with no running request
   * @param target a new request is rejected if one ahead of it has waited longer than this
   */
  private record QueueLimits(int length, int perCaller, int reserved, Duration target) {
    static final QueueLimits LONG = new QueueLimits(WAITING, WAITING_PER_CALLER, 0, FOREVER);
  }

  private record Call(Runnable task, UnaryOperator<Duration> extraCooldown, long sinceNanos) {}

  private final int maxConcurrent;
  private final int perCaller;
  private final Duration slow;
  private final int pause;
  private final QueueLimits limits;
  private final ThreadFactory threads;
  private final Scheduler clock;

  /** The queued requests of each caller, with the callers in round-robin order. */
  private final SequencedMap<String, Deque<Call>> waiting = new LinkedHashMap<>();

  private final Map<String, Integer> running = new HashMap<>();
  private int allWaiting;
  private int allRunning;

  /**
   * Creates an executor that serves its callers round-robin.
   *
   * @param name names the threads
   * @param maxConcurrent the maximum of concurrent calls
   * @param perCaller the maximum of concurrent calls per caller
   * @param slow a call that takes longer than this still counts against its caller's limit after it
   *     ends, for as long again as it ran
   */
  public FairCalls(String name, int maxConcurrent, int perCaller, Duration slow) {
    this(
        threadsNamed(name),
        maxConcurrent,
        perCaller,
        slow,
        0,
        QueueLimits.LONG,
        Schedulers.parallel());
  }

  private FairCalls(
      ThreadFactory threads,
      int maxConcurrent,
      int perCaller,
      Duration slow,
      int pause,
      QueueLimits limits,
      Scheduler clock) {
    this.limits = limits;
    this.pause = pause;
    this.maxConcurrent = maxConcurrent;
    this.perCaller = perCaller;
    this.slow = slow;
    this.threads = threads;
    this.clock = clock;
  }

  private static ThreadFactory threadsNamed(String name) {
    return Thread.ofVirtual().name(name).factory();
  }

  /** Returns a new executor with these limits, which takes its time and timers from a scheduler. */
  public FairCalls timedBy(Scheduler other) {
    return new FairCalls(threads, maxConcurrent, perCaller, slow, pause, limits, other);
  }

  /**
   * Creates an executor that throttles slow requests, so that together they run for at most a third
   * of the wall-clock time. Each caller may run one request at a time. After a slow request, its
   * caller must wait at least five times as long as that request ran.
   *
   * @param slow the duration above which a request counts as slow
   */
  public static FairCalls paced(String name, int permits, Duration slow) {
    return new FairCalls(
        threadsNamed(name),
        permits,
        1,
        slow,
        PARTS * permits - 1,
        QueueLimits.LONG,
        Schedulers.parallel());
  }

  /**
   * Creates an executor that rejects calls rather than let them wait long. Half of the permits are
   * reserved for callers with no running call, so a few slow callers can neither hold all permits
   * nor get others rejected.
   *
   * @param maxWaiting above this queue length, only callers with no waiting call are admitted
   * @param target a call is rejected if a call ahead of it has waited longer than this
   */
  public static FairCalls withShortQueue(
      String name, int maxConcurrent, int maxWaiting, Duration target) {
    return new FairCalls(
        threadsNamed(name),
        maxConcurrent,
        maxConcurrent,
        FOREVER,
        0,
        new QueueLimits(
            maxWaiting, Math.max(WAITING_PER_CALLER, maxWaiting / 2), maxConcurrent / 2, target),
        Schedulers.parallel());
  }

  /**
   * Enqueues a blocking task, or fails with a {@link JsonRpcException} if too many wait. Cancelling
   * drops a waiting task. A running task counts against the concurrency limit until it ends,
   * because the execution client may keep working after the caller disconnects.
   */
  public <T> Mono<T> run(String caller, Callable<T> call) {
    return run(caller, call, _ -> Duration.ZERO);
  }

  /**
   * Enqueues a task that still counts against its caller's limit for a while after it has ended.
   *
   * @param extraCooldown returns that time, given how long the task ran
   */
  public <T> Mono<T> run(String caller, Callable<T> call, UnaryOperator<Duration> extraCooldown) {
    // Wrap the blocking task's result or exception in an inner Mono. Otherwise Reactor would log an
    // exception that is thrown after the subscriber has cancelled.
    return Mono.<Mono<T>>create(
            sink -> {
              var task = new Call(() -> sink.success(outcomeOf(call)), extraCooldown, now());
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
    if (own != null && (own.size() >= limits.perCaller() || allWaiting >= limits.length())) {
      return false;
    }
    if (!limits.target().equals(FOREVER) && isBehindLateCall(caller)) {
      return false;
    }
    waiting.computeIfAbsent(caller, _ -> new ArrayDeque<>()).add(task);
    allWaiting++;
    startNext();
    return true;
  }

  private boolean isBehindLateCall(String caller) {
    var limit = now() - limits.target().toNanos();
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
    if (allRunning < maxConcurrent) {
      var share = allRunning < maxConcurrent - limits.reserved() ? perCaller : 1;
      waiting.keySet().stream()
          .filter(caller -> running.getOrDefault(caller, 0) < share)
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

  private void serve(String caller, Call call) {
    var start = now();
    try {
      CallTrace.runFor(caller, call.task());
    } finally {
      var took = Duration.ofNanos(now() - start);
      var cooldown = took.compareTo(slow) > 0 ? took : Duration.ZERO;
      var ofCaller =
          call.extraCooldown()
              .apply(took)
              .plus(cooldown.multipliedBy(Math.ceilDiv(pause + 1, maxConcurrent)));
      after(
          cooldown.multipliedBy(pause),
          () -> {
            ended(caller);
            after(ofCaller, () -> endCooldown(caller));
          });
    }
  }

  private long now() {
    return clock.now(TimeUnit.NANOSECONDS);
  }

  private void after(Duration delay, Runnable action) {
    if (delay.isPositive()) {
      var _ = clock.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
    } else {
      action.run();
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

  private synchronized void endCooldown(String caller) {
    running.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
    startNext();
  }
}
