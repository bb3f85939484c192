package network.superblock.clients.jsonrpc;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import network.superblock.jsonrpc.CallGuard;

/**
 * Makes guards in the service's registries, which measure them and apply an operator's settings.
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

  /** Makes a factory for a program that runs without Spring. */
  public static CallGuardFactory standalone() {
    return new CallGuardFactory(
        CircuitBreakerRegistry.ofDefaults(), RetryRegistry.ofDefaults(), new SimpleMeterRegistry());
  }

  /** Makes a guard. Metrics and messages call the node by {@code name}. */
  public CallGuard create(String name) {
    return new ResilientCallGuard(name, circuitBreakers, retries, meters);
  }
}
