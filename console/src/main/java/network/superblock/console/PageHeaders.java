package network.superblock.console;

import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.CacheControl;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Lets the page load only its own files and call only its own address. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
final class PageHeaders implements WebFilter {

  private static final String POLICY =
      "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    var response = exchange.getResponse();
    // This runs last, because the handler of static files sets its own caching.
    response.beforeCommit(() ->
        Mono.fromRunnable(() -> {
          // Another team may run the sequencer that answers, so no script of an answer may run.
          var isForwarded =
              exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR) != null;
          var headers = response.getHeaders();
          headers.set("Content-Security-Policy", isForwarded ? "sandbox; " + POLICY : POLICY);
          headers.set("X-Content-Type-Options", "nosniff");
          headers.set("X-Frame-Options", "DENY");
          headers.set("Referrer-Policy", "no-referrer");
          // The files are small, and a new version must not meet a part of the old one.
          headers.setCacheControl(CacheControl.noCache());
        }));
    return chain.filter(exchange);
  }
}
