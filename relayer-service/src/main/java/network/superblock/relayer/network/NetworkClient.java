package network.superblock.relayer.network;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.RelayerProperties;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls the network's public API, and waits on the caller's thread. Each method throws an {@link
 * UnavailableException} if the network gives no answer that is about the request itself.
 */
@Component
public final class NetworkClient {

  /** The queue gives a simulation 20 seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private static final int MAX_ANSWER = 4 << 20;

  /** These statuses are about the relayer's API key. */
  private static final Set<Integer> NOT_LET_IN = Set.of(401, 403);

  private static final String PROBLEM = "urn:superblock:problem:";

  /** The network's answer; if it is not {@code accepted}, its body is a problem (RFC 9457). */
  public record Answer(boolean accepted, JsonNode body) {

    public boolean is(String problem) {
      return body.path("type").asString("").equals(PROBLEM + problem);
    }

    public String detail() {
      return body.path("detail").asString("The network gave no reason");
    }
  }

  private final WebClient client;

  NetworkClient(WebClient.Builder builder, RelayerProperties settings) {
    var key = settings.apiKey();
    if (key != null && !key.isBlank()) {
      builder.defaultHeaders(headers -> headers.setBearerAuth(key.strip()));
    }
    this.client =
        builder
            .baseUrl(settings.network().toString())
            .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(MAX_ANSWER))
            .build();
  }

  public Answer prepare(Object calls) {
    return post("/api/v1/xts/prepare", calls);
  }

  public Answer simulate(String xt) {
    return post("/api/v1/xts/simulate", xt);
  }

  public Answer submit(String xt) {
    return post("/api/v1/xts", xt);
  }

  /** Returns nothing if the queue does not know the xT. */
  public Optional<StatusName> statusOf(XtId xt) {
    var answer = send(client.get().uri("/api/v1/xts/{id}", xt));
    if (answer.is("not-found")) {
      return Optional.empty();
    }
    if (!answer.accepted()) {
      throw new UnavailableException("the network does not show an xT: " + answer.detail());
    }
    return Optional.of(StatusName.valueOf(answer.body().required("status").asString()));
  }

  /** Returns an account's balance in wei. */
  public BigInteger balanceOf(long chain, Address account) {
    var call =
        Map.of(
            "jsonrpc",
            "2.0",
            "id",
            1,
            "method",
            "eth_getBalance",
            "params",
            List.of(account, "latest"));
    var balance = post("/rpc/" + chain, call).body().path("result").asString("");
    if (!balance.matches("0x\\p{XDigit}{1,64}")) {
      throw new UnavailableException("rollup " + chain + " does not tell a balance");
    }
    return new BigInteger(balance.substring(2), 16);
  }

  private Answer post(String path, Object body) {
    return send(client.post().uri(path).contentType(MediaType.APPLICATION_JSON).bodyValue(body));
  }

  private static Answer send(WebClient.RequestHeadersSpec<?> request) {
    var response =
        requireNonNull(
            request
                .exchangeToMono(each -> each.toEntity(JsonNode.class))
                .timeout(TIMEOUT)
                .onErrorMap(
                    e -> new UnavailableException("the network is away: " + Failures.describe(e)))
                .block());
    var status = response.getStatusCode();
    var body = response.getBody();
    var answer =
        new Answer(
            status.is2xxSuccessful(), body == null ? JsonMapper.shared().missingNode() : body);
    if (status.is5xxServerError()
        || NOT_LET_IN.contains(status.value())
        || answer.is("rate-limited")) {
      throw new UnavailableException("the network answers " + status + ": " + answer.detail());
    }
    return answer;
  }
}
