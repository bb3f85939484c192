package network.superblock.console;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/**
 * Calls contracts' getters through the rollups' sequencers. Contracts and third-party rollups are
 * untrusted, so a call's gas and its response's size are bounded. Thread-safe.
 */
@Component
final class ContractReads {

  private static final String GAS = "0x30000";
  private static final int MAX_RESPONSE_BYTES = 2048;

  private final Upstreams upstreams;
  private final WebClient client;

  ContractReads(Upstreams upstreams, WebClient client) {
    this.upstreams = upstreams;
    this.client =
        client
            .mutate()
            .codecs(it -> it.defaultCodecs().maxInMemorySize(MAX_RESPONSE_BYTES))
            .build();
  }

  /**
   * Returns a getter's raw return data in hex. Fails if the call reverts, and has no timeout.
   *
   * @param getter its signature, such as {@code symbol()}
   */
  Mono<String> call(long chain, String contract, String getter) {
    var selector = Keccak256.hash(Bytes.of(getter.getBytes(US_ASCII))).bytes().slice(0, 4);
    var call = Map.of("to", contract, "data", selector.toString(), "gas", GAS);
    var request =
        Map.of("jsonrpc", "2.0", "id", 1, "method", "eth_call", "params", List.of(call, "latest"));
    return Flux.defer(() -> Flux.fromIterable(upstreams.services()))
        .filter(service -> Objects.equals(service.chainId(), chain))
        .next()
        .switchIfEmpty(Mono.error(() -> new IllegalStateException("the rollup has no sequencer")))
        .flatMap(sequencer ->
            client
                .post()
                .uri(sequencer.url().resolve("/"))
                .bodyValue(request)
                .retrieve()
                .bodyToMono(JsonNode.class))
        .mapNotNull(response -> response.path("result").stringValue(null))
        .switchIfEmpty(Mono.error(() -> new IllegalStateException("eth_call has failed")));
  }
}
