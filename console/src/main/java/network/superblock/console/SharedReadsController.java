package network.superblock.console;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.superblock.service.http.ProblemType;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Coalesces identical requests from browsers that show the live page into one call to the service.
 * A cache would not do: a browser refetches after each event, and needs data newer than the event.
 */
@Hidden
@RestController
class SharedReadsController {

  private static final Duration COALESCING_WINDOW = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * How long requests for the live page's xT table are collected to share one response. It is
   * longer than for other data, because building the table takes up to 26 requests to the queue.
   */
  private static final Duration XT_COALESCING_WINDOW = Duration.ofSeconds(1);

  /** Limits response size: responses are buffered, and a sequencer may be third-party. */
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  /** The query string that requests only as many list items as the console's live page shows. */
  private static final String QUERY = "?limit=" + LiveXts.ROWS;

  private static final Set<String> LISTS = Set.of("/api/v1/slots", "/api/v1/superblocks");

  private final Upstreams upstreams;
  private final WebClient client;
  private final LiveXts xts;
  private final JsonMapper json;
  private final Map<String, Mono<ResponseEntity<byte[]>>> pending = new ConcurrentHashMap<>();

  SharedReadsController(Upstreams upstreams, WebClient client, LiveXts xts, JsonMapper json) {
    this.xts = xts;
    this.json = json;
    this.upstreams = upstreams;
    this.client =
        client
            .mutate()
            .codecs(it -> it.defaultCodecs().maxInMemorySize(MAX_RESPONSE_BYTES))
            .build();
  }

  @GetMapping("/shared/{name}/{*path}")
  Mono<ResponseEntity<byte[]>> read(@PathVariable String name, @PathVariable String path) {
    var service =
        upstreams.routed().stream()
            .filter(it -> it.name().equals(name) && isSharedPath(it, path))
            .findFirst()
            .orElseThrow(
                () -> ProblemType.NOT_FOUND.exception("The live page makes no such request"));
    var url = service.url().resolve(LISTS.contains(path) ? path + QUERY : path);
    return share(name, path, COALESCING_WINDOW, () -> fetch(url));
  }

  @GetMapping("/shared/xt-queue-service/rows")
  Mono<ResponseEntity<byte[]>> rows() {
    return share(
        "xt-queue-service",
        "/rows",
        XT_COALESCING_WINDOW,
        () ->
            xts.read()
                .map(json::writeValueAsBytes)
                .map(ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON)::body));
  }

  private Mono<ResponseEntity<byte[]>> share(
      String name, String path, Duration wait, Supplier<Mono<ResponseEntity<byte[]>>> fetch) {
    return pending.computeIfAbsent(
        name + path,
        key ->
            Mono.delay(wait)
                .doOnNext(_ -> pending.remove(key))
                .then(Mono.defer(fetch).timeout(TIMEOUT))
                .onErrorMap(
                    _ -> ProblemType.SERVICE_UNREACHABLE.exception(name + " does not respond"))
                .cache());
  }

  private static boolean isSharedPath(Upstream service, String path) {
    return path.equals("/actuator/health/progress")
        || switch (service.kind()) {
          case SLOTS -> path.matches("/api/v1/slots(/current|/\\d{1,18})?");
          case SUPERBLOCKS -> path.equals("/api/v1/superblocks");
          case SEQUENCER -> path.equals("/api/v1/sequencer");
          case GATEWAY -> path.equals("/api/v1/peers");
          case RELAYER -> path.equals("/actuator/health/readiness");
          case BLOCKS, XTS -> false;
        };
  }

  private Mono<ResponseEntity<byte[]>> fetch(URI url) {
    return client
        .get()
        .uri(url)
        .exchangeToMono(response ->
            response
                .bodyToMono(byte[].class)
                .single()
                .map(
                    ResponseEntity.status(response.statusCode())
                            .contentType(MediaType.APPLICATION_JSON)
                        ::body));
  }
}
