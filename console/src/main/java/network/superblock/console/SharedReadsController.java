package network.superblock.console;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.service.http.ProblemType;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Answers the questions that every open live page asks. It gathers equal ones for a moment, and
 * then asks the service once. A cache would not do: a page asks after an event, and needs an answer
 * that is newer than the event.
 */
@Hidden
@RestController
class SharedReadsController {

  private static final Duration GATHERING = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Another team may run a sequencer, and the console holds each answer in memory. */
  private static final int LARGEST_ANSWER = 1 << 20;

  /** The page's lists are this long. */
  private static final String QUERY = "?limit=12";

  private final Upstreams upstreams;
  private final WebClient client;
  private final Map<URI, Mono<ResponseEntity<byte[]>>> gathering = new ConcurrentHashMap<>();

  SharedReadsController(Upstreams upstreams, WebClient client) {
    this.upstreams = upstreams;
    this.client =
        client.mutate().codecs(it -> it.defaultCodecs().maxInMemorySize(LARGEST_ANSWER)).build();
  }

  @GetMapping("/shared/{name}/{*path}")
  Mono<ResponseEntity<byte[]>> read(@PathVariable String name, @PathVariable String path) {
    var service =
        upstreams.services().stream()
            .filter(it -> it.name().equals(name) && isAskedOf(it, path))
            .findFirst()
            .orElseThrow(
                () -> ProblemType.NOT_FOUND.exception("The live page asks no such question"));
    return gathering.computeIfAbsent(
        service.url().resolve(path + QUERY),
        url ->
            Mono.delay(GATHERING)
                .doOnNext(_ -> gathering.remove(url))
                .then(ask(name, url))
                .cache());
  }

  private static boolean isAskedOf(Upstream service, String path) {
    return path.equals("/actuator/health/progress")
        || switch (service.kind()) {
          case SLOTS -> path.matches("/api/v1/slots(/current|/\\d{1,18})?");
          case XTS -> path.equals("/api/v1/xts");
          case SUPERBLOCKS -> path.equals("/api/v1/superblocks");
          case SEQUENCER -> path.equals("/api/v1/sequencer");
          case GATEWAY -> path.equals("/api/v1/peers");
          case BLOCKS, RELAYER -> false;
        };
  }

  private Mono<ResponseEntity<byte[]>> ask(String name, URI url) {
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
                        ::body))
        .timeout(TIMEOUT)
        .onErrorMap(_ -> ProblemType.SERVICE_UNREACHABLE.exception(name + " does not answer"));
  }
}
