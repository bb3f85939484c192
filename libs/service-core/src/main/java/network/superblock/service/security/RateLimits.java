package network.superblock.service.security;

import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Supplier;
import network.superblock.service.http.ProblemType;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.StringUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Limits each caller's writes. A caller is a valid API key, or else an address. */
public final class RateLimits implements WebFilter {

  static final Set<HttpMethod> READING =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  private record Caller(String name, int requests) {}

  private final SecurityProperties.Limit limit;
  private final Supplier<ApiKeys> keys;
  private final ConcurrentLruCache<Caller, RateLimiter> limiters;

  RateLimits(SecurityProperties.Limit limit, Supplier<ApiKeys> keys) {
    this.limit = limit;
    this.keys = keys;
    this.limiters = new ConcurrentLruCache<>(limit.callers(), this::newLimiter);
  }

  /** Gives the caller's own limiter, named after the caller, for requests that hold many calls. */
  public static RateLimiter of(ServerWebExchange exchange) {
    var limits = exchange.<RateLimits>getRequiredAttribute(RateLimits.class.getName());
    return limits.limiterOf(limits.callerOf(exchange.getRequest()));
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    exchange.getAttributes().put(RateLimits.class.getName(), this);
    if (READING.contains(exchange.getRequest().getMethod())) {
      return chain.filter(exchange);
    }
    var caller = callerOf(exchange.getRequest());
    if (limiterOf(caller).acquirePermission()) {
      return chain.filter(exchange);
    }
    var seconds = limit.period().plusNanos(999_999_999).toSeconds();
    exchange.getResponse().getHeaders().set(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
    var detail = "The limit is %d requests in %s".formatted(caller.requests(), limit.period());
    return Mono.error(ProblemType.RATE_LIMITED.exception(detail));
  }

  /** Without the lock, a caller's first parallel requests would each get a limiter. */
  private synchronized RateLimiter limiterOf(Caller caller) {
    return limiters.get(caller);
  }

  private RateLimiter newLimiter(Caller caller) {
    var config = RateLimiterConfig.custom().timeoutDuration(Duration.ZERO);
    config.limitForPeriod(caller.requests()).limitRefreshPeriod(limit.period());
    return RateLimiter.of(caller.name(), config.build());
  }

  private Caller callerOf(ServerHttpRequest request) {
    return ApiKeys.bearerOf(request)
        .flatMap(keys.get()::find)
        .map(key -> new Caller("key " + key.name(), limit.perKey()))
        .orElseGet(() -> new Caller(addressOf(request), limit.perAddress()));
  }

  /** Takes the address that the outermost trusted proxy saw. The caller can fake earlier ones. */
  private String addressOf(ServerHttpRequest request) {
    var forwarded = String.join(",", request.getHeaders().getOrEmpty("X-Forwarded-For"));
    var hops = StringUtils.tokenizeToStringArray(forwarded, ",");
    if (limit.trustedProxies() == 0 || hops.length < limit.trustedProxies()) {
      var peer = request.getRemoteAddress();
      return peer == null || peer.isUnresolved() ? "unknown" : network(peer.getAddress());
    }
    var hop = hops[hops.length - limit.trustedProxies()];
    try {
      return network(InetAddress.ofLiteral(hop));
    } catch (IllegalArgumentException _) {
      return StringUtils.truncate(hop, 64);
    }
  }

  /** An IPv6 host usually owns a whole /64. */
  private static String network(InetAddress address) {
    return address instanceof Inet6Address
        ? HexFormat.of().formatHex(address.getAddress(), 0, 8) + "/64"
        : address.getHostAddress();
  }
}
