package network.superblock.console;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import network.superblock.api.ApiJson;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.QuoteRefusal;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.http.ProblemType;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;

/**
 * Briefly repeats the queue's refusal of a quote for all similar requests, so that most refusals of
 * a rush never reach the queue. It runs after {@code Admission}, which lets it read the body again.
 * Signed requests always pass, because they have a higher limit, and their service may have them
 * already.
 */
@Component
final class RepeatedRefusals implements WebFilter {

  private static final String PREPARE = "/api/v1/xts/prepare";
  private static final String QUOTE_ORDER = "/api/v1/orders/quote";

  /** This is far less than the time in which the rollups work off a full backlog. */
  static final Duration LIFETIME = Duration.ofMillis(250);

  private static final String DETAIL =
      "The queue gives no quotes for these rollups now. Back off and retry";

  private final Cache<QuoteRefusal, Boolean> recent;

  RepeatedRefusals(Optional<Ticker> clock) {
    this.recent =
        Caffeine.newBuilder()
            .ticker(clock.orElse(Ticker.systemTicker()))
            .expireAfterWrite(LIFETIME)
            .maximumSize(1_000)
            .build();
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    var request = exchange.getRequest();
    if (!request.getMethod().equals(HttpMethod.POST)
        || !Set.of(PREPARE, QUOTE_ORDER).contains(request.getPath().value())
        || request.getQueryParams().containsKey("signed")) {
      return chain.filter(exchange);
    }
    exchange.getResponse().beforeCommit(() -> remember(exchange));
    // Leave the body unparsed while there is no refusal to repeat.
    var isRefused =
        recent.asMap().keySet().iterator().hasNext()
            ? refusalOf(exchange).filter(recent.asMap()::containsKey).hasElement()
            : Mono.just(false);
    return isRefused.flatMap(
        it -> it ? Mono.error(ProblemType.OVERLOADED.exception(DETAIL)) : chain.filter(exchange));
  }

  private Mono<Void> remember(ServerWebExchange exchange) {
    var callers = exchange.getResponse().getHeaders().remove(QuoteRefusal.HEADER);
    // Only the queue knows whether a request with a key counts as that key's.
    return callers == null
        ? Mono.empty()
        : refusalOf(exchange)
            .filter(refusal -> callers.contains(refusal.callers()))
            .doOnNext(refusal -> recent.put(refusal, true))
            .then();
  }

  /** Returns the refusal that would cover a request, or nothing if its body is malformed. */
  private static Mono<QuoteRefusal> refusalOf(ServerWebExchange exchange) {
    var request = exchange.getRequest();
    var relayedFor = request.getHeaders().getFirst(RelayHeaders.CALLER);
    var isAnonymous =
        !request.getHeaders().containsHeader(HttpHeaders.AUTHORIZATION)
            || (relayedFor != null && CallerName.parse(relayedFor).isAnonymous());
    return DataBufferUtils.join(request.getBody())
        .map(body -> body.asInputStream(true))
        .flatMap(body ->
            request.getPath().value().equals(PREPARE)
                ? read(body, UnsignedXt.class).map(xt -> QuoteRefusal.of(xt, isAnonymous))
                // The relayer asks the queue about calls on the order's own rollup.
                : read(body, UnsignedOrder.class)
                    .map(order -> new QuoteRefusal(Set.of(order.chainId()), isAnonymous)))
        .onErrorComplete(JacksonException.class);
  }

  private static <T> Mono<T> read(InputStream body, Class<T> type) {
    return Mono.justOrEmpty(ApiJson.MAPPER.readValue(body, type));
  }
}
