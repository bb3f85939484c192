package network.superblock.console;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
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
 * Coalesces the live pages' identical requests: collects them briefly, then calls the service once.
 * A cache would be stale: a page reloads after an event and needs newer data.
 */
@Hidden
@RestController
class SharedReadsController {

  private static final Duration GATHERING = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A longer coalescing window for the xT rows, which cost the queue up to 26 requests. */
  private static final Duration GATHERING_XTS = Duration.ofSeconds(1);

  /** Limits response size: responses are buffered, and a sequencer may be third-party. */
  private static final int LARGEST_ANSWER = 1 << 20;

  /** Limits each list to the number of rows that the live page shows. */
  private static final String QUERY = "?limit=" + LiveXts.ROWS;

  private final Upstreams upstreams;
  private final WebClient client;
  private final LiveXts xts;
  private final JsonMapper json;
  private final Map<String, Mono<ResponseEntity<byte[]>>> gathering = new ConcurrentHashMap<>();

  SharedReadsController(Upstreams upstreams, WebClient client, LiveXts xts, JsonMapper json) {
    this.xts = xts;
    this.json = json;
    this.upstreams = upstreams;
    this.client =
        client.mutate().codecs(it -> it.defaultCodecs().maxInMemorySize(LARGEST_ANSWER)).build();
  }

  @GetMapping("/shared/{name}/{*path}")
  Mono<ResponseEntity<byte[]>> read(@PathVariable String name, @PathVariable String path) {
    var service =
        upstreams.routed().stream()
            .filter(it -> it.name().equals(name) && isAskedOf(it, path))
            .findFirst()
            .orElseThrow(
                () -> ProblemType.NOT_FOUND.exception("The live page makes no such request"));
    return share(name, path, GATHERING, () -> ask(service.url().resolve(path + QUERY)));
  }

  @GetMapping("/shared/xt-queue-service/rows")
  Mono<ResponseEntity<byte[]>> rows() {
    return share(
        "xt-queue-service",
        "/rows",
        GATHERING_XTS,
        () ->
            xts.read()
                .map(json::writeValueAsBytes)
                .map(ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON)::body));
  }

  private Mono<ResponseEntity<byte[]>> share(
      String name, String path, Duration wait, Supplier<Mono<ResponseEntity<byte[]>>> ask) {
    return gathering.computeIfAbsent(
        name + path,
        question ->
            Mono.delay(wait)
                .doOnNext(_ -> gathering.remove(question))
                .then(Mono.defer(ask).timeout(TIMEOUT))
                .onErrorMap(
                    _ -> ProblemType.SERVICE_UNREACHABLE.exception(name + " does not respond"))
                .cache());
  }

  private static boolean isAskedOf(Upstream service, String path) {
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

  private Mono<ResponseEntity<byte[]>> ask(URI url) {
    return client
        .get()
        .uri(url)
        .exchangeToMono(answer ->
            answer
                .bodyToMono(byte[].class)
                .single()
                .map(
                    ResponseEntity.status(answer.statusCode())
                            .contentType(MediaType.APPLICATION_JSON)
                        ::body));
  }
}
