package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.testkit.RunningService;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A sequencer as its users see it.
 *
 * @param end stops it
 */
record RunningSequencer(URI base, Runnable end) implements AutoCloseable {

  private static final Duration LONG = Duration.ofSeconds(90);

  RunningSequencer awaitReady() {
    new RunningService(base).awaitReady();
    return this;
  }

  /** Waits until it can take an xT. It may call the scripted publisher silent. */
  RunningSequencer awaitInStep() {
    await()
        .atMost(LONG)
        .until(() -> {
          var report = report();
          return report.path("state").asString().equals("BUILDING_FREE")
              && report.path("blocksKeptBack").asLong() <= 1;
        });
    return this;
  }

  void awaitState(String state) {
    await().atMost(LONG).until(() -> report().path("state").asString(), state::equals);
  }

  JsonNode report() {
    return get("/api/v1/sequencer");
  }

  JsonNode get(String path) {
    return JsonMapper.shared().readTree(new RunningService(base).get(path).body());
  }

  /** Sends a transaction that must be taken. */
  SignedTransaction send(SignedTransaction transaction) {
    var answer = call("eth_sendRawTransaction", transaction.raw().toString());
    assertThat(answer.path("result").asString(""))
        .as("%s", answer)
        .isEqualTo(transaction.hash().toString());
    return transaction;
  }

  /** The response to one call. */
  JsonNode call(String method, Object... parameters) {
    return post(
        JsonMapper.shared()
            .writeValueAsString(
                Map.of(
                    "jsonrpc", "2.0", "id", 1, "method", method, "params", List.of(parameters))));
  }

  /** The response to whatever body. */
  JsonNode post(String body) {
    return JsonMapper.shared().readTree(String.valueOf(answerTo(body).getBody()));
  }

  ResponseEntity<String> answerTo(String body) {
    return http()
        .post()
        .uri("/")
        .contentType(MediaType.APPLICATION_JSON)
        .bodyValue(body)
        .exchangeToMono(response -> response.toEntity(String.class))
        .switchIfEmpty(Mono.error(() -> new AssertionError("no answer")))
        .blockOptional()
        .orElseThrow();
  }

  WebClient http() {
    return WebClient.builder()
        .baseUrl(base.toString())
        .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(32 << 20))
        .build();
  }

  @Override
  public void close() {
    end.run();
  }
}
