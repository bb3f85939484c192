package network.superblock.service.security;

import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.superblock.api.order.RelayHeaders;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.http.ProblemType;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.StringUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Rate-limits HTTP write requests per service, valid API key, or else IP address. On a devnet,
 * where all callers share one IP address, any API key counts as valid. Also bounds the event
 * streams that are open at a time.
 */
final class RateLimits implements WebFilter {

  static final Set<HttpMethod> READING =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  /** Matches an X-Forwarded-For address with a port, which some load balancers append. */
  private static final Pattern WITH_PORT = Pattern.compile("^([\\d.]+|\\[.+]):\\d+$");

  /**
   * Matches the original caller that a relayer may name in a request: an IP address or an API key's
   * name, but never one of the network's services.
   */
  private static final Pattern RELAYED = Pattern.compile("(key )?\\S{1,80}");

  private static final int MAX_STREAMS = 8_192;

  private record Allowance(CallerName name, int requests) {}

  private final CallerQuota streams = new CallerQuota(MAX_STREAMS);
  private final SecurityProperties.Limit limit;
  private final boolean takesEveryKey;
  private final boolean anybodyMaySubmit;
  private final Supplier<ApiKeys> keys;
  private final ServiceCallers services;
  private final ConcurrentLruCache<Allowance, RateLimiter> limiters;

  RateLimits(SecurityProperties settings, Supplier<ApiKeys> keys, ServiceCallers services) {
    this.limit = settings.limit();
    this.takesEveryKey = settings.keysFile() == null;
    this.anybodyMaySubmit = settings.publicSubmission() || takesEveryKey;
    this.keys = keys;
    this.services = services;
    this.limiters = new ConcurrentLruCache<>(limit.callers(), this::newLimiter);
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    exchange.getAttributes().put(RateLimits.class.getName(), this);
    if (READING.contains(exchange.getRequest().getMethod())) {
      return isEventStream(exchange.getRequest())
          ? streams.run(
              callerOf(exchange.getRequest()),
              chain.filter(exchange),
              () -> ProblemType.OVERLOADED.exception("Too many event streams are open. Close some"))
          : chain.filter(exchange);
    }
    var caller = callerOf(exchange.getRequest());
    exchange.getAttributes().put(Caller.class.getName(), caller);
    if (caller.limiter().acquirePermission()) {
      return chain.filter(exchange);
    }
    var seconds = limit.period().plusNanos(999_999_999).toSeconds();
    exchange.getResponse().getHeaders().set(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
    var requests = caller.limiter().getRateLimiterConfig().getLimitForPeriod();
    var detail = "The limit is %d requests in %s".formatted(requests, limit.period());
    return Mono.error(ProblemType.RATE_LIMITED.exception(detail));
  }

  private static boolean isEventStream(ServerHttpRequest request) {
    return request.getPath().elements().stream()
        .anyMatch(it ->
            it instanceof PathContainer.PathSegment segment
                && segment.valueToMatch().equals("events"));
  }

  /**
   * Finds or creates a caller's rate limiter. Synchronized, so that parallel first requests share
   * one.
   */
  private synchronized RateLimiter limiterOf(CallerName name, int requests) {
    return limiters.get(new Allowance(name, requests));
  }

  private RateLimiter newLimiter(Allowance allowance) {
    var config = RateLimiterConfig.custom().timeoutDuration(Duration.ZERO);
    config.limitForPeriod(allowance.requests()).limitRefreshPeriod(limit.period());
    return RateLimiter.of(allowance.name().value(), config.build());
  }

  Caller callerOf(ServerHttpRequest request) {
    var identity = new HttpHeaders();
    var service = services.nameOf(request.getHeaders());
    if (service.isPresent()) {
      return new Caller(
          service.get(), limiterOf(service.get(), limit.perKey()), true, identity, false);
    }
    var address = new CallerName.IpAddress(addressOf(request));
    identity.set("X-Forwarded-For", address.value());
    var bearer = ApiKeys.bearerOf(request);
    bearer.ifPresent(identity::setBearerAuth);
    return bearer
        .flatMap(key -> takesEveryKey ? Optional.of(ApiKeys.unlisted(key)) : keys.get().find(key))
        .map(key -> {
          var name = new CallerName.ApiKey(key.name());
          var user = relayedFor(request, key);
          return new Caller(
              user.orElse(name),
              limiterOf(name, limit.perKey()),
              anybodyMaySubmit || key.allows(ApiRole.SUBMIT),
              identity,
              user.isPresent());
        })
        .orElseGet(() ->
            new Caller(
                address,
                limiterOf(address, limit.perAddress()),
                anybodyMaySubmit,
                identity,
                false));
  }

  private Optional<CallerName> relayedFor(ServerHttpRequest request, ApiKeys.Key key) {
    return Optional.ofNullable(request.getHeaders().getFirst(RelayHeaders.CALLER))
        .filter(_ -> takesEveryKey || key.allows(ApiRole.RELAY))
        .filter(RELAYED.asMatchPredicate())
        .map(CallerName::parse);
  }

  /** Returns the client IP seen by the outermost trusted proxy. Earlier hops can be forged. */
  private String addressOf(ServerHttpRequest request) {
    var forwarded = String.join(",", request.getHeaders().getOrEmpty("X-Forwarded-For"));
    var hops = StringUtils.tokenizeToStringArray(forwarded, ",");
    if (limit.trustedProxies() == 0 || hops.length < limit.trustedProxies()) {
      var peer = request.getRemoteAddress();
      return peer == null || peer.isUnresolved() ? "unknown" : network(peer.getAddress());
    }
    var hop = WITH_PORT.matcher(hops[hops.length - limit.trustedProxies()]).replaceFirst("$1");
    try {
      return network(InetAddress.ofLiteral(hop));
    } catch (IllegalArgumentException _) {
      // This X-Forwarded-For value is no IP address and may be forged. Remove its spaces, so that
      // it cannot share a rate limit with an API key or a service, whose names contain one.
      return StringUtils.truncate(hop, 64).replace(' ', '_');
    }
  }

  /** Returns an IPv4 address, or an IPv6 address's /64 prefix, since one host often owns a /64. */
  private static String network(InetAddress address) {
    return address instanceof Inet6Address
        ? HexFormat.of().formatHex(address.getAddress(), 0, 8) + "/64"
        : address.getHostAddress();
  }
}
