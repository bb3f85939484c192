package network.superblock.service.http;

import java.time.Duration;
import java.util.List;
import network.superblock.api.ProtocolJson;
import network.superblock.api.StrictJson;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.boot.webflux.autoconfigure.WebFluxRegistrations;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsConfigurationSource;
import org.springframework.web.cors.reactive.CorsWebFilter;
import org.springframework.web.cors.reactive.DefaultCorsProcessor;
import org.springframework.web.cors.reactive.UrlBasedCorsConfigurationSource;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/** Sets up error responses, event streams, CORS and JSON formats. */
@AutoConfiguration
@Import({
  ProtocolJson.class,
  ProblemResponder.class,
  UnreadableRequests.class,
  KeepAliveReads.class,
  EventStreams.class
})
@EnableConfigurationProperties({HttpProperties.class, CorsProperties.class})
public class HttpAutoConfiguration {

  /**
   * The paths to which CORS lets any web page POST without an API key. If the network requires a
   * key, the queue still rejects the request with 401.
   */
  private static final List<String> SUBMISSION_PATHS =
      List.of(
          "/api/v1/xts",
          "/api/v1/xts/prepare",
          "/api/v1/xts/simulate",
          "/api/v1/xts/*/cancellation",
          "/api/v1/orders",
          "/api/v1/orders/quote");

  @Bean
  JsonMapperBuilderCustomizer strictJson() {
    return StrictJson::configure;
  }

  /** Limits the bytes buffered for slow readers, to about two maximal JSON-RPC responses. */
  @Bean
  @ConditionalOnMissingBean
  SlowReaders slowReaders() {
    return new SlowReaders(64 << 20, Duration.ofSeconds(30));
  }

  @Bean
  IdleConnections idleConnections() {
    return new IdleConnections(4_096);
  }

  /**
   * Tells proxies not to buffer event streams. nginx would keep a stream's events until they fill
   * its buffer.
   */
  @Bean
  WebFilter unbufferedStreams() {
    return (exchange, chain) -> {
      var response = exchange.getResponse();
      response.beforeCommit(() -> {
        if (MediaType.TEXT_EVENT_STREAM.equalsTypeAndSubtype(
            response.getHeaders().getContentType())) {
          response.getHeaders().set("X-Accel-Buffering", "no");
        }
        return Mono.empty();
      });
      return chain.filter(exchange);
    };
  }

  /**
   * Refuses an API request that repeats a parameter. Spring would take the first value, and ignore
   * the others.
   */
  @Bean
  WebFilter singleParameters() {
    return (exchange, chain) -> {
      var request = exchange.getRequest();
      return request.getPath().value().startsWith("/api/")
              && request.getQueryParams().values().stream().anyMatch(values -> values.size() > 1)
          ? Mono.error(ProblemType.BAD_REQUEST.exception("Give each parameter only once"))
          : chain.filter(exchange);
    };
  }

  @Bean
  WebFluxRegistrations knownParameters() {
    return new WebFluxRegistrations() {
      @Override
      public RequestMappingHandlerMapping getRequestMappingHandlerMapping() {
        return new KnownParameters();
      }
    };
  }

  /** Adds CORS headers before any other filter runs, so that browsers can read errors too. */
  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  CorsWebFilter corsFilter(CorsProperties properties) {
    var named = allowing(properties.allowedOrigins(), "GET", "HEAD", "POST", "DELETE");
    var others = new UrlBasedCorsConfigurationSource();
    var keyless = new UrlBasedCorsConfigurationSource();
    if (properties.anyOrigin()) {
      for (var path : SUBMISSION_PATHS) {
        keyless.registerCorsConfiguration(path, allowing(List.of("*"), "GET", "HEAD", "POST"));
      }
      others.registerCorsConfiguration("/api/**", allowing(List.of("*"), "GET", "HEAD"));
      // Allow any origin on the console's JSON-RPC paths. GET is for the WebSocket handshake.
      others.registerCorsConfiguration("/rpc/*", allowing(List.of("*"), "GET", "POST"));
      others.registerCorsConfiguration("/wallet/*", allowing(List.of("*"), "POST"));
      // Allow any origin to call a sequencer's JSON-RPC, which is at "/". This rule is harmless in
      // other services, which accept no POST there.
      others.registerCorsConfiguration("/", allowing(List.of("*"), "GET", "POST"));
    }
    CorsConfigurationSource source =
        exchange -> {
          // Skip CORS if the browser marks the request as same-origin. Behind a TLS-terminating
          // proxy, the server cannot tell that from the request's URL.
          if ("same-origin".equals(exchange.getRequest().getHeaders().getFirst("Sec-Fetch-Site"))) {
            return null;
          }
          var origin = exchange.getRequest().getHeaders().getOrigin();
          var submission =
              sendsKey(exchange.getRequest().getHeaders())
                  ? null
                  : keyless.getCorsConfiguration(exchange);
          var open = submission == null ? others.getCorsConfiguration(exchange) : submission;
          return open == null || named.checkOrigin(origin) != null ? named : open;
        };
    return new CorsWebFilter(source, new ExplainingCorsProcessor());
  }

  /** Returns whether a request carries an API key, or is a CORS preflight for such a request. */
  private static boolean sendsKey(HttpHeaders headers) {
    return headers.containsHeader(HttpHeaders.AUTHORIZATION)
        || headers.getAccessControlRequestHeaders().stream()
            .anyMatch(HttpHeaders.AUTHORIZATION::equalsIgnoreCase);
  }

  /** Rejects CORS requests with a problem body, which Spring's own rejection lacks. */
  private static final class ExplainingCorsProcessor extends DefaultCorsProcessor {
    @Override
    protected void rejectRequest(ServerHttpResponse response) {
      throw ProblemType.ORIGIN_NOT_ALLOWED.exception(
          "Ask the operator to add the page's origin to superblock.cors.allowed-origins");
    }
  }

  private static CorsConfiguration allowing(List<String> origins, String... methods) {
    var allowed = new CorsConfiguration();
    allowed.setAllowedOrigins(origins);
    allowed.setAllowedMethods(List.of(methods));
    allowed.setAllowedHeaders(List.of("*"));
    allowed.setExposedHeaders(List.of("Location", "Retry-After"));
    allowed.setMaxAge(Duration.ofHours(1));
    return allowed;
  }
}
