package network.superblock.runtime.lifecycle;

import static java.util.Objects.requireNonNull;

import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Exceptions;

/** Repeats blocking calls. The wait between attempts doubles from the first to the longest. */
public record BackOff(Duration first, Duration longest) {

  public static final BackOff DEFAULT = new BackOff(Duration.ofMillis(200), Duration.ofSeconds(5));

  private static final Logger log = LoggerFactory.getLogger(BackOff.class);

  /** Returns the wait after one or more failures in a row. */
  public Duration after(int failures) {
    return Duration.ofMillis(intervals().apply(failures));
  }

  /** Repeats a call for as long as it fails with an {@link Outage}. */
  public <T> T retry(String what, Callable<T> call) throws InterruptedException {
    return retry(what, Outage::is, call);
  }

  /**
   * Repeats a call for as long as its failure is temporary, and logs one warning and one all-clear.
   * It throws any other failure, and wraps a checked one.
   *
   * @param what names the call in the log
   */
  public <T> T retry(String what, Predicate<Throwable> isTemporary, Callable<T> call)
      throws InterruptedException {
    var config =
        RetryConfig.custom()
            .maxAttempts(Integer.MAX_VALUE)
            .intervalFunction(intervals())
            .retryOnException(e -> !isInterrupt(e) && isTemporary.test(e));
    var retry = Retry.of(what, config.build());
    var outage = new OutageLog(log, what + " works again");
    retry
        .getEventPublisher()
        .onRetry(event -> {
          var reason = Failures.describe(requireNonNull(event.getLastThrowable()));
          outage.failed(what + " will be tried again: " + reason);
        })
        .onSuccess(_ -> outage.worked());
    try {
      return retry.executeCallable(call);
    } catch (Exception e) {
      // After an interrupted wait, resilience4j sets the flag and throws the last failure.
      if (Thread.interrupted() || isInterrupt(e)) throw new InterruptedException(what);
      throw Exceptions.propagate(e);
    }
  }

  private static boolean isInterrupt(Throwable failure) {
    return failure instanceof InterruptedException || Thread.currentThread().isInterrupted();
  }

  private IntervalFunction intervals() {
    return IntervalFunction.ofExponentialBackoff(first, 2, longest);
  }
}
