package network.superblock.market;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A fixed number of simulated users who arrive at random times within a period. A rejected user
 * retries for 30 s, or until the wave is stopped.
 */
public final class Wave {

  /** Makes one user's swap. */
  interface Visit {
    Trade make(Instant arrival, BooleanSupplier isWanted) throws InterruptedException;
  }

  private static final Duration RETRY_PERIOD = Duration.ofSeconds(30);

  private final Instant begin = Instant.now();
  private final Instant end;
  private final CompletableFuture<Instant> stoppedAt = new CompletableFuture<>();
  private final List<Future<Optional<Trade>>> visits;

  Wave(int users, Duration length, Random random, ExecutorService threads, Visit visit) {
    this.end = begin.plus(length);
    this.visits =
        random
            .longs(users, 0, length.toMillis() + 1)
            .sorted()
            .mapToObj(begin::plusMillis)
            .map(arrival -> threads.submit(() -> arrive(arrival, visit)))
            .toList();
  }

  private Optional<Trade> arrive(Instant arrival, Visit visit)
      throws InterruptedException, ExecutionException {
    try {
      var wait = Duration.between(Instant.now(), arrival);
      if (stoppedAt.get(wait.toNanos(), TimeUnit.NANOSECONDS).isBefore(arrival)) {
        return Optional.empty();
      }
    } catch (TimeoutException _) {
      // The timeout is the normal case: the simulated user's arrival time has come.
    }
    var givesUpAt = arrival.plus(RETRY_PERIOD);
    return Optional.of(
        visit.make(arrival, () -> !stoppedAt.isDone() && Instant.now().isBefore(givesUpAt)));
  }

  public Instant begin() {
    return begin;
  }

  public Instant end() {
    return end;
  }

  /** Waits until the simulated users' arrival period is over, then stops their retries. */
  public void stopAtEnd() throws InterruptedException {
    Thread.sleep(Duration.between(Instant.now(), end));
    stop();
  }

  /** Stops simulated users from arriving or retrying. Swaps that the network accepted continue. */
  public void stop() {
    stoppedAt.complete(Instant.now());
  }

  /**
   * Waits for all swaps to finish, and returns them in arrival order.
   *
   * @throws IllegalStateException if a swap does not finish in time or throws
   */
  public List<Trade> awaitTrades(Duration timeout) throws InterruptedException {
    var deadline = System.nanoTime() + timeout.toNanos();
    var trades = new ArrayList<Trade>();
    try {
      for (var visit : visits) {
        visit.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS).ifPresent(trades::add);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("a swap has not finished", e);
    }
    return trades;
  }
}
