package network.superblock.service.security;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import network.superblock.protocol.queue.CallerName;
import reactor.core.publisher.Mono;

/**
 * Bounds the number of long requests that are open at a time. A caller may open another one only
 * while it has fewer than are free, so one caller gets half of the capacity at most. Thread-safe.
 */
public final class CallerQuota {

  private final Map<CallerName, Integer> open = new HashMap<>();
  private int free;

  public CallerQuota(int capacity) {
    this.free = capacity;
  }

  /** Runs a request if the caller is within its quota, and otherwise fails with the refusal. */
  public <T> Mono<T> run(Caller caller, Mono<T> request, Supplier<RuntimeException> refusal) {
    return Mono.defer(() ->
        acquire(caller.name())
            ? request.doFinally(_ -> release(caller.name()))
            : Mono.error(refusal));
  }

  private synchronized boolean acquire(CallerName caller) {
    if (open.getOrDefault(caller, 0) >= free) {
      return false;
    }
    open.merge(caller, 1, Integer::sum);
    free--;
    return true;
  }

  private synchronized void release(CallerName caller) {
    open.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
    free++;
  }
}
