package network.superblock.client;

import java.time.Duration;
import java.util.Set;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;

/**
 * Posts one signed xT or order, which is idempotent. Once a request may have had an effect, it is
 * repeated until the server accepts or finally refuses it, because a caller that saw an error would
 * sign again.
 */
final class Submission<T> {

  /** Sends the request once. */
  interface Request<T> {

    /** Returns the response. {@code isInDoubt} says whether an earlier one may have been lost. */
    T send(boolean isInDoubt);
  }

  /** The statuses with which a server refuses a request after it has looked for an earlier copy. */
  private static final Set<Integer> FINAL_STATUSES = Set.of(400, 409, 413, 422);

  /** The problems with a 5xx status that say that the request had no effect. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("overloaded", "queue-full", "admission-paused", "rollup-unavailable");

  private final Request<T> request;
  private final Retries retries;
  private final Duration overloadLimit;

  /**
   * Prepares the submission.
   *
   * @param overloadLimit how long to retry while every request was rejected for a passing cause
   */
  Submission(Request<T> request, Retries retries, Duration overloadLimit) {
    this.request = request;
    this.retries = retries;
    this.overloadLimit = overloadLimit;
  }

  /**
   * Posts the request, and returns its response.
   *
   * @param xt the ID for exceptions to carry; null for an order that has no xT yet
   * @param wasPosted whether the server may have the xT or the order already
   */
  T post(@Nullable XtId xt, boolean wasPosted) {
    var isInDoubt = wasPosted;
    while (true) {
      try {
        return request.send(isInDoubt);
      } catch (ApiException failure) {
        isInDoubt = !hadNoEffect(failure) || (isInDoubt && !isFinal(failure));
        var asked = failure instanceof ApiException.Refused it ? it.retryAfter() : Duration.ZERO;
        if (!(isInDoubt || mayOutwait(failure)) || !retries.pause(asked)) {
          throw isInDoubt ? timedOut(xt, failure.getMessage()) : failure.about(xt);
        }
      } catch (RuntimeException failure) {
        // Reactor wraps the InterruptedException of a request that is in flight.
        throw Thread.currentThread().isInterrupted() ? timedOut(xt, "interrupted") : failure;
      }
    }
  }

  private boolean mayOutwait(ApiException failure) {
    return failure instanceof ApiException.Refused refusal
        && (refusal.isForLoad() || refusal.isProxysLimit() || refusal.is("rollup-unavailable"))
        && retries.elapsed().plus(refusal.retryAfter()).compareTo(overloadLimit) < 0;
  }

  private XtException timedOut(@Nullable XtId xt, @Nullable String why) {
    return new XtException.TimedOut(xt, retries.elapsed(), "it may have been accepted. " + why);
  }

  private static boolean hadNoEffect(ApiException failure) {
    return switch (failure) {
      case ApiException.Refused refusal -> {
        var status = refusal.problem().status();
        yield (status < 500 && status != 408) || WITHOUT_EFFECT.contains(refusal.problem().name());
      }
      case ApiException.Unreachable _ ->
          failure.getCause() instanceof HttpConnections.NotSentException;
      case ApiException.BadResponse _ -> false;
    };
  }

  private static boolean isFinal(ApiException failure) {
    return failure instanceof ApiException.Refused refusal
        && FINAL_STATUSES.contains(refusal.problem().status());
  }
}
