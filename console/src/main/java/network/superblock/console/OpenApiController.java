package network.superblock.console;

import static java.util.Objects.requireNonNull;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.AntPathMatcher;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Merges the OpenAPI documents of the console and of the services that answer. */
@Hidden
@RestController
class OpenApiController {

  private static final String SCHEMAS = "#/components/schemas/";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String EMPTY =
      """
      {"openapi": "3.1.0", "info": {"title": "Superblock", "version": "v1"},
       "security": [{}, {"apiKey": []}],
       "components": {"securitySchemes": {"apiKey": {"type": "http", "scheme": "bearer"}}}}
      """;

  private record ServiceDocument(String name, String json, UnaryOperator<String> route) {}

  private final List<Upstream> services;
  private final WebClient client;

  OpenApiController(ConsoleProperties properties, WebClient client) {
    this.services = properties.routed();
    this.client = client;
  }

  @GetMapping("/api/v1/openapi.json")
  Mono<JsonNode> document(ServerHttpRequest request) {
    var self =
        URI.create("http://127.0.0.1:" + requireNonNull(request.getLocalAddress()).getPort());
    return Flux.fromIterable(services)
        .distinct(Upstream::kind)
        .flatMapSequential(each -> read(each.name(), each.url(), path -> route(each, path)))
        .concatWith(read(ConsoleApplication.NAME, self, path -> path))
        .collect(() -> JsonMapper.shared().readTree(EMPTY), OpenApiController::add);
  }

  private Mono<ServiceDocument> read(String name, URI url, UnaryOperator<String> route) {
    return client
        .get()
        .uri(url.resolve("/v3/api-docs"))
        .retrieve()
        .bodyToMono(String.class)
        .map(json -> new ServiceDocument(name, json, route))
        .timeout(TIMEOUT)
        .onErrorComplete();
  }

  private static String route(Upstream service, String path) {
    if (path.equals("/")) {
      return "/rpc/" + service.chainId();
    }
    var shared = service.paths().stream().anyMatch(each -> new AntPathMatcher().match(each, path));
    return shared ? path : service.prefix() + path;
  }

  /** Adds the service's name to its schemas and operations, because services reuse names. */
  private static void add(JsonNode whole, ServiceDocument part) {
    var prefix = part.name() + ".";
    var own = JsonMapper.shared().readTree(part.json().replace(SCHEMAS, SCHEMAS + prefix));
    for (var schema : own.at("/components/schemas").properties()) {
      whole.withObject("/components/schemas").set(prefix + schema.getKey(), schema.getValue());
    }
    for (var path : own.path("paths").properties()) {
      for (var method : path.getValue()) {
        if (method instanceof ObjectNode operation) {
          operation.put("operationId", prefix + operation.path("operationId").asString(""));
          operation.putArray("tags").add(part.name());
        }
      }
      whole.withObject("/paths").set(part.route().apply(path.getKey()), path.getValue());
    }
  }
}
