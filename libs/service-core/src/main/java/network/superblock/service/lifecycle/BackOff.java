package network.superblock.service.lifecycle;

import static java.util.Objects.requireNonNull;

import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Exceptions;

/** Retries blocking calls with a delay that doubles from {@code first} to {@code longest}. */
public record BackOff(Duration first, Duration longest) {

  public static final BackOff DEFAULT = new BackOff(Duration.ofMillis(200), Duration.ofSeconds(5));

  private static final Logger log = LoggerFactory.getLogger(BackOff.class);

  /** Retries a call with backoff for as long as it fails because a dependency is unavailable. */
  public <T> T retry(String what, Callable<T> call) throws InterruptedException {
    return retry(what, Outage::is, call);
  }

  /**
   * Retries a call while its failure is temporary, logging one warning and one recovery message.
   * Throws any other failure, wrapped if it is checked.
   *
   * @param what names the call in the log
   */
  public <T> T retry(String what, Predicate<Throwable> isTemporary, Callable<T> call)
      throws InterruptedException {
    var outage = new OutageLog(log, what + " works again");
    var result =
        retry(
            what,
            isTemporary,
            failure -> outage.failed(what + " will be tried again: " + Failures.describe(failure)),
            call);
    outage.worked();
    return result;
  }

  /** Retries a call without logging, and passes each temporary failure to {@code onRetry}. */
  public <T> T retry(
      String what, Predicate<Throwable> isTemporary, Consumer<Throwable> onRetry, Callable<T> call)
      throws InterruptedException {
    var config =
        RetryConfig.custom()
            .maxAttempts(Integer.MAX_VALUE)
            .intervalFunction(intervals())
            .retryOnException(e -> !isInterrupt(e) && isTemporary.test(e));
    var retry = Retry.of(what, config.build());
    retry
        .getEventPublisher()
        .onRetry(event -> onRetry.accept(requireNonNull(event.getLastThrowable())));
    try {
      return retry.executeCallable(call);
    } catch (Exception e) {
      // Report an interrupt as such. If resilience4j is interrupted between retries, it only sets
      // the interrupt flag and rethrows the call's last failure.
      if (Thread.interrupted() || isInterrupt(e)) {
        throw new InterruptedException(what);
      }
      throw Exceptions.propagate(e);
    }
  }

  private static boolean isInterrupt(Throwable failure) {
    return failure instanceof InterruptedException || Thread.currentThread().isInterrupted();
  }

  IntervalFunction intervals() {
    return IntervalFunction.ofExponentialBackoff(first, 2, longest);
  }
}
