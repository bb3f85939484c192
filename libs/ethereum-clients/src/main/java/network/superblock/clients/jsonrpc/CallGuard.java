package network.superblock.clients.jsonrpc;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.Callable;
import network.superblock.service.jsonrpc.JsonRpcException;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;

/**
 * Measures the calls to one node, and adds a circuit breaker and retries. If the node does not
 * answer, a call throws an {@link UnavailableException}. The node's own errors pass through.
 */
public final class CallGuard {

  private static final int ATTEMPTS = 3;
  private static final Duration FIRST_WAIT = Duration.ofMillis(100);
  private static final Duration LEAVE_ALONE = Duration.ofSeconds(2);

  private final String name;
  private final MeterRegistry meters;
  private final CircuitBreaker circuitBreaker;
  private final Retry retry;

  CallGuard(
      String name,
      CircuitBreakerRegistry circuitBreakers,
      RetryRegistry retries,
      MeterRegistry meters) {
    this.name = name;
    this.meters = meters;
    var breaker =
        CircuitBreakerConfig.custom()
            .slidingWindowSize(20)
            .minimumNumberOfCalls(5)
            .waitDurationInOpenState(LEAVE_ALONE)
            .permittedNumberOfCallsInHalfOpenState(2)
            .ignoreException(e -> !isNodesFault(e));
    var attempts =
        RetryConfig.custom()
            .maxAttempts(ATTEMPTS)
            .intervalFunction(IntervalFunction.ofExponentialRandomBackoff(FIRST_WAIT))
            .retryOnException(e -> isNodesFault(e) && !(e instanceof CallNotPermittedException));
    this.circuitBreaker = circuitBreakers.circuitBreaker(name, breaker.build());
    this.retry = retries.retry(name, attempts.build());
  }

  /** Makes a call that changes nothing, or nothing more when it is repeated. */
  public <T> T repeatable(String method, Callable<T> call) {
    return run(retry.decorateCallable(circuitBreaker.decorateCallable(timed(method, call))));
  }

  /** Makes one attempt. After an {@link UnavailableException} the call may still have run. */
  public <T> T once(String method, Callable<T> call) {
    return run(circuitBreaker.decorateCallable(timed(method, call)));
  }

  /** Skips the circuit breaker, so that a user's slow calls cannot cut the service off its node. */
  <T> T forUser(Callable<T> call) {
    return run(timed("forwarded", call));
  }

  private <T> Callable<T> timed(String method, Callable<T> attempt) {
    return () -> {
      var sample = Timer.start(meters);
      var answer = "result";
      try {
        return attempt.call();
      } catch (Exception e) {
        answer = isAnswer(e) ? "error" : "none";
        throw e;
      } finally {
        sample.stop(
            meters.timer("superblock.rpc.calls", "node", name, "method", method, "answer", answer));
      }
    };
  }

  private <T> T run(Callable<T> call) {
    try {
      return call.call();
    } catch (Exception e) {
      if (e instanceof RuntimeException answer && isAnswer(e)) {
        throw answer;
      }
      throw new UnavailableException(name + " does not answer: " + Failures.describe(e), e);
    }
  }

  /** A user who hangs up interrupts the call, and that must not cut the service off its node. */
  private static boolean isNodesFault(Throwable failure) {
    return !isAnswer(failure) && !Thread.currentThread().isInterrupted();
  }

  private static boolean isAnswer(Throwable failure) {
    return failure instanceof JsonRpcException
        || failure instanceof UnauthorizedException
        || failure instanceof MalformedResponseException
        || failure instanceof IllegalArgumentException;
  }
}
