package network.superblock.service.security;

import io.github.resilience4j.ratelimiter.RateLimiter;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.web.server.ServerWebExchange;

/**
 * The sender of a request. A request that holds many calls, such as a JSON-RPC batch or a
 * WebSocket, applies the limits and roles to each call itself.
 *
 * @param limiter counts the caller's requests, and carries its name
 * @param maySubmit whether its key or the settings let it submit and simulate xTs
 * @param identity the headers that name this caller to another service: its own key, if it showed
 *     one, and its address
 * @param relayedFor the caller that a known relayer has named. The limits and roles stay the
 *     relayer's
 */
public record Caller(
    RateLimiter limiter, boolean maySubmit, HttpHeaders identity, Optional<String> relayedFor) {

  /** Makes a caller that speaks for itself. */
  public Caller(RateLimiter limiter, boolean maySubmit, HttpHeaders identity) {
    this(limiter, maySubmit, identity, Optional.empty());
  }

  public static Caller of(ServerWebExchange exchange) {
    Caller known = exchange.getAttribute(Caller.class.getName());
    return known != null
        ? known
        : exchange
            .<RateLimits>getRequiredAttribute(RateLimits.class.getName())
            .callerOf(exchange.getRequest());
  }

  /** Returns the name of its key or service, or else its address; for an order, its poster's. */
  public String name() {
    return relayedFor.orElseGet(limiter::getName);
  }

  /** Leaves out the headers, which may hold a key. */
  @Override
  public String toString() {
    return name();
  }
}
