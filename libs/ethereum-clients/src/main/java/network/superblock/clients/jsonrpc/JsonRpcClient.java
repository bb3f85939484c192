package network.superblock.clients.jsonrpc;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.service.jsonrpc.JsonRpcException;
import okhttp3.ConnectionPool;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.springframework.util.unit.DataSize;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls one node by JSON-RPC 2.0 over HTTP, and waits on the caller's thread. Making a block takes
 * a dozen calls in a row, and handing each to an event loop would cost more than the call itself.
 *
 * <p>Every call fails with a {@link JsonRpcException} for the node's own error, a {@link
 * MalformedResponseException}, or a {@link
 * network.superblock.service.lifecycle.UnavailableException}.
 */
public final class JsonRpcClient {

  /** Runs calls for reactive code. On a virtual thread, cancelling also ends the socket's read. */
  public static final Scheduler THREADS =
      Schedulers.newBoundedElastic(64, 1_000, Thread.ofVirtual().name("json-rpc").factory(), 60);

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final MediaType JSON_TYPE = MediaType.get("application/json");
  private static final int UNAUTHORIZED = 401;

  // The pool holds a connection for each user whose call a sequencer passes on at the same time.
  private static final OkHttpClient SHARED =
      new OkHttpClient.Builder()
          .connectionPool(new ConnectionPool(64, 1, TimeUnit.MINUTES))
          .addNetworkInterceptor(JsonRpcClient::withoutDelay)
          .followRedirects(false)
          .readTimeout(Duration.ZERO)
          .writeTimeout(Duration.ZERO)
          .build();

  private final OkHttpClient http;
  private final OkHttpClient withoutRetry;
  private final HttpUrl url;
  private final long maxResponse;
  private final CallGuard guard;
  private final AtomicLong ids = new AtomicLong();

  private record Request(String jsonrpc, long id, String method, List<?> params) {}

  /** One call of several that are made in one exchange. */
  public record Call(String method, List<?> params) {

    public Call {
      params = List.copyOf(params);
    }

    public static Call of(String method, Object... params) {
      return new Call(method, List.of(params));
    }
  }

  /**
   * Makes a client of the node at {@code url}.
   *
   * @param timeout limits one attempt
   * @param maxResponse the client does not read a longer response
   * @param interceptors change each request, for example to sign it
   */
  public JsonRpcClient(
      URI url,
      Duration timeout,
      DataSize maxResponse,
      CallGuard guard,
      Interceptor... interceptors) {
    var builder = SHARED.newBuilder().callTimeout(timeout);
    builder.interceptors().addAll(List.of(interceptors));
    this.http = builder.build();
    this.withoutRetry = builder.retryOnConnectionFailure(false).build();
    this.url = HttpUrl.get(url.toString());
    this.maxResponse = maxResponse.toBytes();
    this.guard = guard;
  }

  /**
   * Calls a method that changes nothing, or nothing more when it is called again.
   *
   * @param params the elements of the JSON array of parameters
   * @return the result; JSON's null as a null node
   */
  public JsonNode call(String method, Object... params) {
    return guard.repeatable(method, () -> exchange(http, method, params));
  }

  /** Calls a method at most once. After an outage the call may still have run. */
  public JsonNode callOnce(String method, Object... params) {
    return guard.once(method, () -> exchange(withoutRetry, method, params));
  }

  /** Passes a user's call on. The user chooses the method's name, so it labels no metric. */
  public JsonNode forward(String method, Object... params) {
    return guard.forUser(() -> exchange(http, method, params));
  }

  /**
   * Makes several calls that change nothing in one exchange. The node may run them at the same
   * time.
   *
   * @return the results in the order of the calls; the first error fails them all
   */
  public List<JsonNode> callAll(List<Call> calls) {
    var requests = calls.stream().map(this::request).toList();
    return guard.repeatable("batch", () -> results(requests, post(http, "a batch", requests)));
  }

  private JsonNode exchange(OkHttpClient client, String method, Object... params)
      throws IOException {
    var request = request(Call.of(method, params));
    return result(request, post(client, method, request));
  }

  private Request request(Call call) {
    return new Request("2.0", ids.incrementAndGet(), call.method(), call.params());
  }

  private JsonNode post(OkHttpClient client, String what, Object content) throws IOException {
    var request =
        new okhttp3.Request.Builder()
            .url(url)
            // Geth would compress each answer, which takes longer than sending it.
            .header("Accept-Encoding", "identity")
            .post(RequestBody.create(JSON.writeValueAsBytes(content), JSON_TYPE));
    try (var response = client.newCall(request.build()).execute()) {
      var source = requireNonNull(response.body()).source();
      if (source.request(maxResponse + 1)) {
        throw malformed(what, "too many bytes");
      }
      if (response.code() == UNAUTHORIZED) {
        throw new UnauthorizedException(source.readUtf8().strip());
      }
      var body = parse(source.readByteArray());
      // Some nodes send their own error with a status of 4xx.
      if (!response.isSuccessful() && (response.code() >= 500 || !body.path("error").isObject())) {
        throw new IOException("HTTP status " + response.code());
      }
      if (body.isMissingNode()) {
        throw malformed(what, "no JSON");
      }
      return body;
    }
  }

  /** OkHttp writes a large request in pieces, and TCP would hold the last one back for 40 ms. */
  private static Response withoutDelay(Interceptor.Chain chain) throws IOException {
    requireNonNull(chain.connection()).socket().setTcpNoDelay(true);
    return chain.proceed(chain.request());
  }

  private static List<JsonNode> results(List<Request> requests, JsonNode responses) {
    var byId = new HashMap<Long, JsonNode>();
    // A node that refuses the whole batch answers with one error.
    for (var response : responses.isArray() ? responses : List.of(responses)) {
      byId.put(response.path("id").asLong(-1), response);
    }
    return requests.stream()
        .map(request -> {
          var response = byId.getOrDefault(request.id(), byId.get(-1L));
          if (response == null) {
            throw malformed(request.method(), "answers to other calls");
          }
          return result(request, response);
        })
        .toList();
  }

  private static JsonNode result(Request request, JsonNode response) {
    var error = response.path("error");
    if (error.isObject()) {
      throw error(request.method(), error);
    }
    if (response.path("id").asLong(-1) != request.id()) {
      throw malformed(request.method(), "an answer to another call");
    }
    if (!response.has("result")) {
      throw malformed(request.method(), "neither result nor error");
    }
    return response.get("result");
  }

  private static JsonNode parse(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (JacksonException _) {
      return JSON.missingNode();
    }
  }

  private static JsonRpcException error(String method, JsonNode error) {
    var data = error.get("data");
    return new JsonRpcException(
        method,
        error.path("code").asInt(0),
        error.path("message").asString("no message"),
        data == null || data.isNull() ? null : data.isString() ? data.asString() : data.toString());
  }

  private static MalformedResponseException malformed(String method, String what) {
    return new MalformedResponseException(method + " was answered with " + what);
  }
}
