package network.superblock.clients.jsonrpc;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import network.superblock.jsonrpc.CallGuard;

/**
 * Creates retry and circuit breaker wrappers for RPC calls, with the service's metrics and
 * settings.
 */
public final class CallGuardFactory {

  private final CircuitBreakerRegistry circuitBreakers;
  private final RetryRegistry retries;
  private final MeterRegistry meters;

  CallGuardFactory(
      CircuitBreakerRegistry circuitBreakers, RetryRegistry retries, MeterRegistry meters) {
    this.circuitBreakers = circuitBreakers;
    this.retries = retries;
    this.meters = meters;
  }

  /** Creates a factory of RPC retries and circuit breakers for use without Spring. */
  public static CallGuardFactory standalone() {
    return new CallGuardFactory(
        CircuitBreakerRegistry.ofDefaults(), RetryRegistry.ofDefaults(), new SimpleMeterRegistry());
  }

  /**
   * Creates the retry and circuit breaker for a node, labelled {@code name} in metrics and errors.
   */
  public CallGuard create(String name) {
    return new ResilientCallGuard(name, circuitBreakers, retries, meters);
  }
}
