package network.superblock.service.security;

import io.github.resilience4j.ratelimiter.RateLimiter;
import network.superblock.protocol.queue.CallerName;
import org.springframework.http.HttpHeaders;
import org.springframework.web.server.ServerWebExchange;

/**
 * The sender of a request. Handlers of JSON-RPC batches and WebSockets use it to check the rate
 * limit and permissions for each individual call.
 *
 * @param name the sender, or the user on whose behalf a relayer sends
 * @param limiter counts the sender's requests
 * @param maySubmit whether its API key or the settings let it submit and simulate xTs
 * @param identity the headers that name this caller to another service: its API key, if it sent
 *     one, and its IP address
 * @param isRelayed whether a known relayer sent the request for a user. The relayer's rate limit
 *     and roles then apply
 */
public record Caller(
    CallerName name,
    RateLimiter limiter,
    boolean maySubmit,
    HttpHeaders identity,
    boolean isRelayed) {

  public static Caller of(ServerWebExchange exchange) {
    Caller known = exchange.getAttribute(Caller.class.getName());
    return known != null
        ? known
        : exchange
            .<RateLimits>getRequiredAttribute(RateLimits.class.getName())
            .callerOf(exchange.getRequest());
  }

  /** Returns only the caller's name, so that an API key in its headers is never logged. */
  @Override
  public String toString() {
    return name.value();
  }
}
