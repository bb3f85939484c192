package network.superblock.console;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import network.superblock.api.ApiLimits;
import network.superblock.api.network.NetworkReport.Kind;
import network.superblock.service.http.ProblemType;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.support.TimeoutException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.client.HttpClient;

/** Configures the Spring Cloud Gateway routes from paths to services. */
@Configuration(proxyBeanMethods = false)
class Routes {

  static final String FORWARDED_FOR = "X-Forwarded-For";
  private static final List<String> CREDENTIALS = List.of("Authorization", "Cookie");

  /** Routes URL paths to services. If several p2p-gateways serve a path, the first one gets it. */
  @Bean
  RouteLocator serviceRoutes(
      RouteLocatorBuilder builder,
      Upstreams upstreams,
      ConsoleProperties properties,
      HttpClient client) {
    // Spring Cloud Gateway calls this to rebuild its routes whenever a rollup joins or leaves.
    return () -> routesTo(upstreams.routed(), builder.routes(), properties, client).getRoutes();
  }

  /**
   * Fills Spring Cloud Gateway's route cache before the server accepts requests. A request that
   * found the cache empty would fill it without a lock, and could overwrite a concurrent refresh
   * with routes that lack a rollup.
   */
  @Bean
  SmartInitializingSingleton loadRoutes(RouteLocator cachedRoutes) {
    return () -> cachedRoutes.getRoutes().blockLast();
  }

  private static RouteLocator routesTo(
      List<Upstream> services,
      RouteLocatorBuilder.Builder routes,
      ConsoleProperties properties,
      HttpClient client) {
    for (var service : services) {
      var outageFilter = unreachable(service.name());
      var url = service.url();
      var own = service.prefix();
      var secrets = hideCredentials(service);
      for (var path : service.paths()) {
        routes.route(own + path, r -> r.path(path).filters(f -> f.filter(outageFilter)).uri(url));
      }
      // Also proxy each service's health and metrics endpoints, which `superblock doctor` reads.
      routes.route(
          own,
          r ->
              r.path(
                      own + "/api/**",
                      own + "/actuator/health/**",
                      own + "/actuator/metrics/superblock.*")
                  .filters(f -> f.stripPrefix(2).filter(outageFilter).filter(secrets))
                  .uri(url));
      if (service.chainId() == null) {
        continue;
      }
      var rpc = "/rpc/" + service.chainId();
      var sockets = relaySockets(client, url);
      routes.route(
          rpc,
          r ->
              r.path(rpc)
                  .filters(f -> f.setPath("/").filter(outageFilter).filter(secrets).filter(sockets))
                  .uri(url));
    }
    var demos = properties.demos();
    if (demos != null) {
      routes.route("demos", r -> r.path("/api/v1/demos/**").uri(demos));
    }
    return routes.build();
  }

  /**
   * Removes the caller's credentials from requests to a sequencer. Another team may run a
   * sequencer, and could use a caller's key at the other services.
   */
  private static GatewayFilter hideCredentials(Upstream service) {
    return (exchange, chain) -> {
      if (service.kind() != Kind.SEQUENCER) {
        return chain.filter(exchange);
      }
      var request = exchange.getRequest().mutate().headers(all -> CREDENTIALS.forEach(all::remove));
      return chain.filter(exchange.mutate().request(request.build()).build());
    };
  }

  /**
   * Refuses a WebSocket outside {@code /rpc}. Spring Cloud Gateway would otherwise relay it to any
   * service, bypassing the console's limits.
   */
  @Bean
  WebFilter socketsOnlyForJsonRpc() {
    return (exchange, chain) ->
        isSocket(exchange) && !exchange.getRequest().getPath().value().startsWith("/rpc/")
            ? Mono.error(ProblemType.BAD_REQUEST.exception("Only /rpc/{chainId} has a WebSocket"))
            : chain.filter(exchange);
  }

  private static boolean isSocket(ServerWebExchange exchange) {
    return "websocket".equalsIgnoreCase(exchange.getRequest().getHeaders().getUpgrade());
  }

  private static GatewayFilter unreachable(String name) {
    var advice = name + " does not respond. Try again, or run 'superblock doctor'.";
    return (exchange, chain) ->
        chain
            .filter(exchange)
            .onErrorMap(
                failure -> isOutage(failure) && !exchange.getResponse().isCommitted(),
                _ -> ProblemType.SERVICE_UNREACHABLE.exception(advice));
  }

  /**
   * Relays WebSockets to a service, and lets other requests pass. It probes the service first,
   * because after the upgrade it is too late for a 503.
   */
  private static GatewayFilter relaySockets(HttpClient client, URI service) {
    var relay = new WebSocketRelay(client, service);
    var probe =
        client
            .responseTimeout(ApiLimits.CALL_TIMEOUT)
            .head()
            .uri(service.resolve("/actuator/health/liveness"))
            .response()
            .onErrorMap(IOException::new);
    return (exchange, chain) ->
        isSocket(exchange)
            ? probe.then(Mono.defer(() -> relay.relay(exchange, forwardedFor(exchange))))
            : chain.filter(exchange);
  }

  private static boolean isOutage(Throwable failure) {
    return failure instanceof IOException
        || failure instanceof AbortedException
        || failure.getCause() instanceof TimeoutException;
  }

  /**
   * Adds X-Forwarded-For for the services' rate limits; Spring Cloud Gateway does so only for known
   * proxies. Removes Origin, because the console has already applied CORS.
   */
  @Bean
  HttpHeadersFilter callerHeaders() {
    return (input, exchange) -> {
      var headers = HttpHeaders.copyOf(input);
      headers.set(FORWARDED_FOR, forwardedFor(exchange));
      headers.remove(HttpHeaders.ORIGIN);
      return headers;
    };
  }

  private static String forwardedFor(ServerWebExchange exchange) {
    var request = exchange.getRequest();
    var hops = new ArrayList<>(request.getHeaders().getOrEmpty(FORWARDED_FOR));
    var peer = request.getRemoteAddress();
    hops.add(peer == null ? "unknown" : peer.getAddress().getHostAddress());
    return String.join(",", hops);
  }

  @Bean
  WebClient serviceClient(WebClient.Builder builder, HttpClient gatewayClient) {
    return builder.clientConnector(new ReactorClientHttpConnector(gatewayClient)).build();
  }
}
