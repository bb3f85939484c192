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

/** Sets security headers that restrict the page to same-origin resources and requests. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
final class PageHeaders implements WebFilter {

  private static final String POLICY =
      "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    var response = exchange.getResponse();
    // Set the security and cache headers last, to override the static handler's Cache-Control.
    response.beforeCommit(() ->
        Mono.fromRunnable(() -> {
          // Sandbox proxied responses: a third-party sequencer must not be able to run
          // scripts.
          var isForwarded =
              exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR) != null;
          var headers = response.getHeaders();
          headers.set("Content-Security-Policy", isForwarded ? "sandbox; " + POLICY : POLICY);
          headers.set("X-Content-Type-Options", "nosniff");
          headers.set("X-Frame-Options", "DENY");
          headers.set("Referrer-Policy", "no-referrer");
          // Make browsers revalidate cached files, so that a page never mixes two releases.
          headers.setCacheControl(CacheControl.noCache());
        }));
    return chain.filter(exchange);
  }
}
