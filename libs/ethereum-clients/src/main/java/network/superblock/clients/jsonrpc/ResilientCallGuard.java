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
import java.util.Objects;
import java.util.concurrent.Callable;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.UnauthorizedException;
import network.superblock.service.jsonrpc.CallTrace;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Adds metrics, a circuit breaker and retries to the calls to one node. Throws an {@link
 * UnavailableException} if the node does not respond. The node's own errors pass through.
 */
final class ResilientCallGuard implements CallGuard {

  private static final int ATTEMPTS = 3;
  private static final Duration FIRST_WAIT = Duration.ofMillis(100);
  private static final Duration OPEN_STATE_WAIT = Duration.ofSeconds(2);

  private final String name;
  private final MeterRegistry meters;
  private final CircuitBreaker circuitBreaker;
  private final Retry retry;
  private volatile @Nullable Throwable lastFault;

  ResilientCallGuard(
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
            .waitDurationInOpenState(OPEN_STATE_WAIT)
            .permittedNumberOfCallsInHalfOpenState(2)
            .ignoreException(e -> !isNodesFault(e));
    var attempts =
        RetryConfig.custom()
            .maxAttempts(ATTEMPTS)
            .intervalFunction(IntervalFunction.ofExponentialRandomBackoff(FIRST_WAIT))
            .retryOnException(e -> isNodesFault(e) && !(e instanceof CallNotPermittedException));
    this.circuitBreaker = circuitBreakers.circuitBreaker(name, breaker.build());
    circuitBreaker.getEventPublisher().onError(event -> lastFault = event.getThrowable());
    this.retry = retries.retry(name, attempts.build());
  }

  @Override
  public <T> T call(Kind kind, String method, Attempt<T> attempt) {
    CallTrace.record(name, method);
    return run(
        switch (kind) {
          case IDEMPOTENT ->
              retry.decorateCallable(
                  circuitBreaker.decorateCallable(timed(method, method, attempt)));
          case ONCE -> circuitBreaker.decorateCallable(timed(method, method, attempt));
          // Forwarded user requests skip the circuit breaker. Users can invent methods, so a tag
          // names one only if the node has returned a result for it.
          case FORWARDED -> timed("forwarded:" + method, "forwarded", attempt);
        });
  }

  private <T> Callable<T> timed(String ifSucceeded, String ifFailed, Attempt<T> attempt) {
    return () -> {
      var sample = Timer.start(meters);
      try {
        var result = attempt.run();
        sample.stop(timer(ifSucceeded, "result"));
        return result;
      } catch (Exception e) {
        sample.stop(timer(ifFailed, hasResponded(e) ? "error" : "none"));
        throw e;
      }
    };
  }

  private Timer timer(String method, String response) {
    return meters.timer(
        "superblock.rpc.calls", "node", name, "method", method, "response", response);
  }

  private <T> T run(Callable<T> call) {
    try {
      return call.call();
    } catch (UnauthorizedException e) {
      throw new UnavailableException(name + " refuses our credentials: " + e.getMessage(), e);
    } catch (CallNotPermittedException e) {
      // Report the failure that opened the circuit breaker as the cause, so that the operator sees
      // it in the logs and the health check.
      var cause = Objects.requireNonNullElse(lastFault, e);
      throw new UnavailableException(
          name + " does not respond, so calls to it are paused: " + Failures.describe(cause),
          cause);
    } catch (Exception e) {
      if (e instanceof RuntimeException response && hasResponded(e)) {
        throw response;
      }
      throw new UnavailableException(name + " does not respond: " + Failures.describe(e), e);
    }
  }

  /**
   * Returns true if a failure counts toward the circuit breaker. Interrupts do not, because any
   * user can cause one by disconnecting.
   */
  private static boolean isNodesFault(Throwable failure) {
    return !hasResponded(failure) && !Thread.currentThread().isInterrupted();
  }

  private static boolean hasResponded(Throwable failure) {
    return failure instanceof JsonRpcException
        || failure instanceof UnauthorizedException
        || failure instanceof MalformedResponseException
        || failure instanceof IllegalArgumentException;
  }
}
