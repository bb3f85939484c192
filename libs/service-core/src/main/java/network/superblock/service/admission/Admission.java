package network.superblock.service.admission;

import java.util.Set;
import java.util.function.Function;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.http.HttpProperties;
import network.superblock.service.http.ProblemType;
import network.superblock.service.security.CallerQuota;
import network.superblock.service.security.CallerQuota.Lease;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Admits every HTTP request of a service or the console within its caller's share. A handler runs
 * only when the whole body has arrived. See docs/operators/security.md, "Limits".
 */
public final class Admission implements WebFilter, Ordered {

  /** How many streams of each kind may be open. */
  public static final int STREAMS = 8_192;

  /** A feed has the events of all xTs or blocks, so it costs far more than one xT's stream. */
  private static final int FEEDS_PER_CALLER = 32;

  private static final PathPattern API = PathPatternParser.defaultInstance.parse("/api/**");

  /** The memory budget and the caller, which an admitted request's handler may need. */
  private record Admitted(RequestMemory memory, CallerName caller) {}

  private final CallerQuota feeds = new CallerQuota(STREAMS, FEEDS_PER_CALLER);
  private final CallerQuota streams = new CallerQuota(STREAMS);
  private final PublicReads reads = new PublicReads();
  private final RequestMemory memory;
  private final boolean hasDatabase;
  private final Function<ServerWebExchange, CallerName> callers;

  /**
   * Creates the filter of one HTTP server.
   *
   * @param hasDatabase whether GET requests to the API must queue for a database
   * @param callers identifies the sender of a request
   */
  public Admission(
      HttpProperties http, boolean hasDatabase, Function<ServerWebExchange, CallerName> callers) {
    this.memory = new RequestMemory(http.maxBody().toBytes());
    this.hasDatabase = hasDatabase;
    this.callers = callers;
  }

  /** Returns an empty lease on the memory share of a request's caller, for a handler's own data. */
  public static Lease leaseMemory(ServerWebExchange exchange) {
    Admitted admitted = exchange.getRequiredAttribute(Admitted.class.getName());
    return admitted.memory().lease(admitted.caller());
  }

  /** Lets the next read begin. A GET handler calls it before it waits for something else. */
  public static void endRead(ServerWebExchange exchange) {
    PublicReads.endTurn(exchange);
  }

  /** Follows Spring Security's filters, so that the body of a forbidden request is never read. */
  @Override
  public int getOrder() {
    return 0;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    var caller = callers.apply(exchange);
    exchange.getAttributes().put(Admitted.class.getName(), new Admitted(memory, caller));
    var request = exchange.getRequest();
    if (hasBody(request)) {
      return withMemory(
          caller,
          lease ->
              memory
                  .read(exchange, lease)
                  .flatMap(body -> admit(caller, withBody(exchange, body), chain)));
    }
    return isStream(request)
        ? admit(caller, exchange, chain)
        : withMemory(caller, _ -> admit(caller, exchange, chain));
  }

  private Mono<Void> withMemory(CallerName caller, Function<Lease, Mono<Void>> request) {
    return Mono.using(
        () -> memory.lease(caller),
        lease -> {
          RequestMemory.chargeRequest(lease);
          return request.apply(lease);
        },
        Lease::close);
  }

  private Mono<Void> admit(CallerName caller, ServerWebExchange exchange, WebFilterChain chain) {
    var request = exchange.getRequest();
    var handler = Mono.defer(() -> chain.filter(exchange));
    var served =
        hasDatabase && isApiRead(request)
            ? Mono.defer(() -> reads.serve(caller, exchange, handler))
            : isWaiting(request) ? reads.serveLater(caller, handler, () -> {}) : handler;
    if (!isStream(request)) {
      return served;
    }
    return Mono.using(
        () -> (isFeed(request) ? feeds : streams).lease(caller),
        lease ->
            lease.grow(1)
                ? served
                : Mono.error(
                    ProblemType.RATE_LIMITED.exception(
                        "You have too many streams open. Close some")),
        Lease::close);
  }

  private static boolean hasBody(ServerHttpRequest request) {
    var headers = request.getHeaders();
    return headers.getContentLength() > 0 || headers.containsHeader(HttpHeaders.TRANSFER_ENCODING);
  }

  private static boolean isApiRead(ServerHttpRequest request) {
    var method = request.getMethod();
    return (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD))
        && API.matches(request.getPath());
  }

  private static boolean isStream(ServerHttpRequest request) {
    return segmentFromEnd(request, 1).equals("events")
        || isWaiting(request)
        || "websocket".equalsIgnoreCase(request.getHeaders().getUpgrade());
  }

  /** Returns true for a submission that waits for its xT, which counts as that xT's stream. */
  private static boolean isWaiting(ServerHttpRequest request) {
    return request.getMethod().equals(HttpMethod.POST)
        && request.getQueryParams().containsKey("wait");
  }

  /** Returns true for every event stream except those of one xT or one order. */
  private static boolean isFeed(ServerHttpRequest request) {
    return segmentFromEnd(request, 1).equals("events")
        && !Set.of("xts", "orders").contains(segmentFromEnd(request, 3));
  }

  /** Returns a decoded path segment, as Spring matches it. The last one has the number 1. */
  private static String segmentFromEnd(ServerHttpRequest request, int number) {
    return request.getPath().elements().reversed().stream()
        .filter(PathContainer.PathSegment.class::isInstance)
        .skip(number - 1L)
        .findFirst()
        .map(segment -> ((PathContainer.PathSegment) segment).valueToMatch())
        .orElse("");
  }

  private static ServerWebExchange withBody(ServerWebExchange exchange, byte[] body) {
    var request =
        new ServerHttpRequestDecorator(exchange.getRequest()) {
          @Override
          public Flux<DataBuffer> getBody() {
            return Mono.fromSupplier(() -> exchange.getResponse().bufferFactory().wrap(body))
                .filter(_ -> body.length > 0)
                .flux();
          }
        };
    return exchange.mutate().request(request).build();
  }
}
