package network.superblock.runtime.jsonrpc;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import io.github.resilience4j.reactor.retry.RetryOperator;
import io.github.resilience4j.reactor.timelimiter.TimeLimiterOperator;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiter;
import io.github.resilience4j.timelimiter.TimeLimiterConfig;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import network.superblock.runtime.lifecycle.Failures;
import network.superblock.runtime.lifecycle.UnavailableException;
import reactor.core.publisher.Mono;

/**
 * Adds a timeout, a circuit breaker and retries to the calls to one node. The node's own errors
 * pass through, because it has answered.
 */
public final class CallGuard {

  private static final int ATTEMPTS = 3;
  private static final Duration FIRST_WAIT = Duration.ofMillis(100);
  private static final Duration LEAVE_ALONE = Duration.ofSeconds(2);

  private final String name;
  private final MeterRegistry meters;
  private final TimeLimiter timeLimiter;
  private final CircuitBreaker circuitBreaker;
  private final Retry retry;

  /** These registries measure the guards, and let an operator's settings override ours. */
  public record Registries(
      TimeLimiterRegistry timeLimiters,
      CircuitBreakerRegistry circuitBreakers,
      RetryRegistry retries,
      MeterRegistry meters) {

    public static Registries defaults() {
      return new Registries(
          TimeLimiterRegistry.ofDefaults(),
          CircuitBreakerRegistry.ofDefaults(),
          RetryRegistry.ofDefaults(),
          new SimpleMeterRegistry());
    }
  }

  /**
   * Makes a guard.
   *
   * @param name names the node in metrics and messages
   * @param timeout of one attempt
   */
  public CallGuard(String name, Duration timeout, Registries registries) {
    this.name = name;
    this.meters = registries.meters();
    var limit = TimeLimiterConfig.custom().timeoutDuration(timeout);
    var breaker =
        CircuitBreakerConfig.custom()
            .slidingWindowSize(20)
            .minimumNumberOfCalls(5)
            .waitDurationInOpenState(LEAVE_ALONE)
            .permittedNumberOfCallsInHalfOpenState(2)
            .ignoreException(CallGuard::isAnswer);
    var attempts =
        RetryConfig.custom()
            .maxAttempts(ATTEMPTS)
            .intervalFunction(IntervalFunction.ofExponentialRandomBackoff(FIRST_WAIT))
            .retryOnException(e -> isOutage(e) && !(e instanceof CallNotPermittedException));
    this.timeLimiter = registries.timeLimiters().timeLimiter(name, limit.build());
    this.circuitBreaker = registries.circuitBreakers().circuitBreaker(name, breaker.build());
    this.retry = registries.retries().retry(name, attempts.build());
  }

  /**
   * Guards an idempotent call.
   *
   * @return fails with an {@link UnavailableException} when the node does not answer
   */
  public <T> Mono<T> repeatable(Mono<T> call) {
    return limited(call)
        .transformDeferred(RetryOperator.of(retry))
        .onErrorMap(CallGuard::isOutage, this::unavailable);
  }

  /** Makes one attempt. After an {@link UnavailableException} the call may still have run. */
  public <T> Mono<T> once(Mono<T> call) {
    return limited(call).onErrorMap(CallGuard::isOutage, this::unavailable);
  }

  /** Applies only the timeout, so that a user's slow calls cannot open the circuit breaker. */
  <T> Mono<T> forUser(Mono<T> call) {
    return call.transformDeferred(TimeLimiterOperator.of(timeLimiter))
        .onErrorMap(CallGuard::isOutage, this::unavailable);
  }

  /** Measures one attempt of a call, from asking until the node answers or is given up. */
  public <T> Mono<T> timed(String method, Mono<T> attempt) {
    return Mono.defer(() -> {
      var sample = Timer.start(meters);
      return attempt
          .doOnSuccess(_ -> ended(sample, method, "result"))
          .doOnError(failure -> ended(sample, method, isAnswer(failure) ? "error" : "none"))
          .doOnCancel(() -> ended(sample, method, "none"));
    });
  }

  private void ended(Timer.Sample sample, String method, String answer) {
    sample.stop(
        meters.timer("superblock.rpc.calls", "node", name, "method", method, "answer", answer));
  }

  private <T> Mono<T> limited(Mono<T> call) {
    return call.transformDeferred(TimeLimiterOperator.of(timeLimiter))
        .transformDeferred(CircuitBreakerOperator.of(circuitBreaker));
  }

  private UnavailableException unavailable(Throwable failure) {
    return new UnavailableException(
        name + " does not answer: " + Failures.describe(failure), failure);
  }

  private static boolean isOutage(Throwable failure) {
    return !isAnswer(failure);
  }

  private static boolean isAnswer(Throwable failure) {
    return failure instanceof JsonRpcException
        || failure instanceof UnauthorizedException
        || failure instanceof MalformedResponseException
        || failure instanceof IllegalArgumentException;
  }
}
