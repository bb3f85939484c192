package network.superblock.console;

import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import network.superblock.api.ApiLimits;
import network.superblock.api.network.NetworkReport.Kind;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.AntPathMatcher;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import org.yaml.snakeyaml.Yaml;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Merges the OpenAPI documents of the console and of all reachable services. */
@Hidden
@RestController
class OpenApiController {

  private final Upstreams upstreams;
  private final WebClient client;
  private final JsonNode guide;

  /** Concurrent requests share one merge, which calls every service. */
  private final Mono<JsonNode> document;

  OpenApiController(Upstreams upstreams, WebClient client, Environment settings)
      throws IOException {
    this.upstreams = upstreams;
    this.client = client;
    this.document =
        Mono.defer(() -> merge(settings.getRequiredProperty("local.server.port")))
            .cache(Duration.ZERO);
    try (var yaml = new ClassPathResource("api-guide.yml").getInputStream()) {
      this.guide = JsonMapper.shared().valueToTree(new Yaml().load(yaml));
    }
  }

  @GetMapping("/api/v1/openapi.json")
  Mono<JsonNode> document() {
    return document;
  }

  private Mono<JsonNode> merge(String ownPort) {
    var self = URI.create("http://127.0.0.1:" + ownPort);
    var missing = new ConcurrentSkipListSet<String>();
    // Merge a sequencer's OpenAPI document last, so that it overrides nothing: a third party may
    // run that sequencer.
    var others =
        Flux.fromIterable(upstreams.routed())
            .distinct(Upstream::kind)
            .sort(Comparator.comparing(each -> each.kind() == Kind.SEQUENCER))
            .flatMapSequential(each ->
                read(each.kind().name().toLowerCase(Locale.ROOT), each.url())
                    .map(part -> routed(each, part))
                    .doOnError(_ -> missing.add(each.name()))
                    .onErrorComplete());
    return Flux.mergeSequential(read(ConsoleApplication.NAME, self).onErrorComplete(), others)
        .collect(() -> guide.path("document").deepCopy(), OpenApiController::add)
        .map(this::appsFirst)
        .doOnNext(whole -> noteMissing(whole, missing));
  }

  /** Starts the document's description with the services whose operations it lacks. */
  private static void noteMissing(JsonNode whole, Set<String> services) {
    if (!services.isEmpty()) {
      var info = whole.withObjectProperty("info");
      info.put(
          "description",
          "**This document is incomplete.** There was no response from %s. Reload to try again.\n\n"
                  .formatted(String.join(", ", services))
              + info.path("description").asString());
    }
  }

  /** Lists the OpenAPI operations for app developers first, and gives them tags and examples. */
  private JsonNode appsFirst(JsonNode whole) {
    var paths = whole.withObjectProperty("paths");
    var sorted = paths.objectNode();
    for (var wanted : guide.path("apps").properties()) {
      for (var path : paths.properties()) {
        for (var operation : path.getValue()) {
          if (operation.path("operationId").asString("").equals(wanted.getKey())) {
            describe(operation.asObject(), wanted.getValue());
            sorted.set(path.getKey(), path.getValue());
          }
        }
      }
    }
    return whole.asObject().set("paths", sorted.setAll(paths));
  }

  private static void describe(ObjectNode operation, JsonNode entry) {
    operation.putArray("tags").add(entry.path("tag"));
    addExample(operation.path("requestBody"), entry.path("request"));
    operation.path("responses").forEach(response -> addExample(response, entry.path("response")));
  }

  private static void addExample(JsonNode body, JsonNode example) {
    if (example.isObject()
        && body.path("content").path("application/json") instanceof ObjectNode json) {
      json.set("example", example);
    }
  }

  /** Fetches a service's OpenAPI document, and prefixes its operation ids to be unique. */
  private Mono<ObjectNode> read(String tag, URI url) {
    return client
        .get()
        .uri(url.resolve("/v3/api-docs"))
        .retrieve()
        .bodyToMono(ObjectNode.class)
        .timeout(ApiLimits.CALL_TIMEOUT)
        .doOnNext(part -> {
          for (var found : part.path("paths").findParents("operationId")) {
            var operation = found.asObject();
            operation.put("operationId", tag + "." + operation.path("operationId").asString());
            operation.putArray("tags").add("Operators: " + tag);
          }
        });
  }

  /** Rewrites a service's OpenAPI paths to the paths under which the console proxies them. */
  private ObjectNode routed(Upstream service, ObjectNode part) {
    var alike = upstreams.routed().stream().filter(each -> each.kind() == service.kind()).toList();
    var paths = part.objectNode();
    for (var entry : part.path("paths").properties()) {
      var path = entry.getKey();
      var item = entry.getValue();
      if (path.equals("/")) {
        var chains = addParameter(item, "chainId", "integer");
        alike.forEach(each -> chains.add(each.chainId()));
        paths.set("/rpc/{chainId}", item);
      } else if (service.paths().stream().anyMatch(it -> new AntPathMatcher().match(it, path))) {
        paths.set(path, item);
      } else {
        var names = addParameter(item, "service", "string");
        alike.forEach(each -> names.add(each.name()));
        paths.set("/services/{service}" + path, item);
      }
    }
    return part.set("paths", paths);
  }

  /** Adds an OpenAPI path parameter, and returns its empty list of allowed values. */
  private static ArrayNode addParameter(JsonNode item, String name, String type) {
    return item.withArrayProperty("parameters")
        .addObject()
        .put("name", name)
        .put("in", "path")
        .put("required", true)
        .putObject("schema")
        .put("type", type)
        .putArray("enum");
  }

  /**
   * Adds missing paths, schemas and responses to the merged OpenAPI document. A schema or response
   * has the same name in every service that uses it.
   */
  private static void add(JsonNode whole, JsonNode part) {
    for (var section : List.of("/paths", "/components/schemas", "/components/responses")) {
      part.at(section).forEachEntry(whole.withObject(section)::putIfAbsent);
    }
  }
}
