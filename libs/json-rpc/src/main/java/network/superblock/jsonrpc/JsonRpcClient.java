package network.superblock.jsonrpc;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.ethereum.jsonrpc.ResponseTooLargeException;
import network.superblock.jsonrpc.CallGuard.Kind;
import okhttp3.ConnectionPool;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.RequestBody;
import org.web3j.protocol.ObjectMapperFactory;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls one node by JSON-RPC 2.0 over HTTP. Calls block, because for a nearby node the handoff to
 * an event loop would take longer than the call itself.
 *
 * <p>We use web3j's request and response types, but not its transport, which does not limit
 * response sizes and assumes that a batch's responses arrive in order.
 *
 * <p>A call throws a {@link JsonRpcException} if the node returns an error, and a {@link
 * MalformedResponseException} if the response is invalid. If no response arrives, the {@link
 * CallGuard} decides what to throw.
 */
public final class JsonRpcClient {

  /** The maximum size in bytes of the response to a forwarded user request. */
  public static final int LARGEST_FORWARDED = 25_000_000;

  /** Responses to users above this size in bytes are read one at a time, to bound memory. */
  private static final int SMALL_FORWARDED = 256 << 10;

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final MediaType JSON_TYPE = MediaType.get("application/json");
  private static final int UNAUTHORIZED = 401;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  private static final long DEFAULT_MAX_RESPONSE = 64 << 20;

  private static final OkHttpClient SHARED =
      new OkHttpClient.Builder()
          .connectionPool(newPool())
          .addNetworkInterceptor(JsonRpcClient::withoutDelay)
          .addNetworkInterceptor(UrlSecrets::addBasicAuth)
          // Use HTTP/1.1, where a timeout closes the connection. HTTP/2 would reuse a dead one.
          .protocols(List.of(Protocol.HTTP_1_1))
          .followRedirects(false)
          .readTimeout(Duration.ZERO)
          .writeTimeout(Duration.ZERO)
          .build();

  private final OkHttpClient http;
  private final OkHttpClient withoutRetry;
  private final OkHttpClient forUsers;
  private final HttpUrl url;
  private final long maxResponse;
  private final CallGuard guard;
  private final Semaphore largeForwarded = new Semaphore(1, true);
  private final AtomicLong ids = new AtomicLong();

  private record Envelope(String jsonrpc, long id, String method, List<?> params) {}

  /** A lazy holder, so that web3j is loaded only when a typed call is made. */
  private static final class Standard {
    // This Web3j only builds requests. It has no transport, and its executor starts no thread.
    static final Web3j REQUESTS = Web3j.build(null, 0, Executors.newScheduledThreadPool(0));
  }

  /** One call in a JSON-RPC batch. */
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
   * @param maxResponse in bytes; the client does not read a longer response
   * @param interceptors change each request, for example to sign it
   */
  public JsonRpcClient(
      URI url, Duration timeout, long maxResponse, CallGuard guard, Interceptor... interceptors) {
    this(http(timeout, interceptors), timeout, HttpUrl.get(url.toString()), maxResponse, guard);
  }

  private JsonRpcClient(
      OkHttpClient http, Duration forwardTimeout, HttpUrl url, long maxResponse, CallGuard guard) {
    this.forUsers = http.newBuilder().callTimeout(forwardTimeout).build();
    this.http = http;
    this.withoutRetry = http.newBuilder().retryOnConnectionFailure(false).build();
    this.url = url;
    this.maxResponse = maxResponse;
    this.guard = guard;
  }

  private static OkHttpClient http(Duration timeout, Interceptor... interceptors) {
    var builder = SHARED.newBuilder().callTimeout(timeout);
    builder.interceptors().addAll(List.of(interceptors));
    return builder.build();
  }

  private static ConnectionPool newPool() {
    return new ConnectionPool(64, 1, TimeUnit.MINUTES);
  }

  /** Returns a client of the same node that shares no connection with any other client. */
  public JsonRpcClient withOwnConnections() {
    var own = http.newBuilder().connectionPool(newPool()).build();
    return new JsonRpcClient(
        own, Duration.ofMillis(forUsers.callTimeoutMillis()), url, maxResponse, guard);
  }

  /** Returns a client of the same node with this timeout for forwarded user requests. */
  public JsonRpcClient withForwardTimeout(Duration timeout) {
    return new JsonRpcClient(http, timeout, url, maxResponse, guard);
  }

  /** Creates a client for tools and tests, without retries and with a timeout of 30 s. */
  public static JsonRpcClient of(URI url) {
    return of(url, DEFAULT_TIMEOUT);
  }

  /** Creates a client without retries or a circuit breaker. */
  public static JsonRpcClient of(URI url, Duration timeout) {
    return new JsonRpcClient(url, timeout, DEFAULT_MAX_RESPONSE, CallGuard.NONE);
  }

  /**
   * Calls an idempotent standard method, as in {@code call(Web3j::ethChainId)}.
   *
   * @param method makes the request, and does not send it
   */
  public <R extends Response<?>> R call(Function<Web3j, Request<?, R>> method) {
    var typed = method.apply(Standard.REQUESTS);
    var result = call(typed.getMethod(), typed.getParams().toArray());
    try {
      var response = JSON.createObjectNode().set("result", result);
      // Use web3j's shared ObjectReader, because asking for its ObjectMapper creates a new one.
      return ObjectMapperFactory.getObjectReader().treeToValue(response, typed.getResponseType());
    } catch (JacksonException _) {
      throw malformed(typed.getMethod(), "a result of another type");
    }
  }

  /**
   * Calls a read-only or idempotent method, which may be retried.
   *
   * @param params the elements of the JSON array of parameters
   * @return the result; JSON's null as a null node
   */
  public JsonNode call(String method, Object... params) {
    return guard.call(Kind.IDEMPOTENT, method, () -> exchange(http, method, params));
  }

  /** Calls a method at most once. The call may have run even if no response arrives. */
  public JsonNode callOnce(String method, Object... params) {
    return guard.call(Kind.ONCE, method, () -> exchange(withoutRetry, method, params));
  }

  /**
   * Forwards a user's JSON-RPC request to the node.
   *
   * @throws JsonRpcException if the node returns an error, or a response larger than {@link
   *     #LARGEST_FORWARDED}
   */
  public JsonNode forward(String method, Object... params) {
    var request = request(Call.of(method, params));
    return guard.call(
        Kind.FORWARDED,
        method,
        () -> {
          try (var response = send(forUsers, request)) {
            return result(request, forwardedBody(method, response));
          }
        });
  }

  /**
   * Makes a call that executes a user's code. The user controls its duration, so it is not retried,
   * and its failure does not count toward the circuit breaker.
   */
  public JsonNode callUntrusted(String method, Object... params) {
    return guard.call(Kind.FORWARDED, method, () -> exchange(http, method, params));
  }

  /**
   * Reads the response to a user's request, up to a size limit. Parsing takes several times the
   * size in memory, so large responses are read one at a time.
   */
  private JsonNode forwardedBody(String method, okhttp3.Response response) throws IOException {
    var source = requireNonNull(response.body()).source();
    if (!source.request(SMALL_FORWARDED)) {
      return body(method, response);
    }
    // Wait until no other large response is being read. Each read has a timeout, so the wait ends.
    largeForwarded.acquireUninterruptibly();
    try {
      var limit = Math.min(maxResponse, LARGEST_FORWARDED);
      if (source.request(limit + 1)) {
        throw JsonRpcException.limitExceeded(
            "the response has more than " + limit + " bytes; request less data");
      }
      return body(method, response);
    } finally {
      largeForwarded.release();
    }
  }

  /**
   * Sends read-only calls in one batch. The node may run them concurrently.
   *
   * @return the results in the order of the calls; the first error fails them all
   */
  public List<JsonNode> callAll(List<Call> calls) {
    var requests = calls.stream().map(this::request).toList();
    return guard.call(
        Kind.IDEMPOTENT, "batch", () -> results(requests, post(http, "a batch", requests)));
  }

  /**
   * Sends a user's small reads in one batch. Like {@link #forward}, it is not retried, and its
   * failure does not count toward the circuit breaker.
   *
   * @return the results in the order of the calls; the first error fails them all
   */
  public List<JsonNode> forwardAll(List<Call> calls) {
    var requests = calls.stream().map(this::request).toList();
    return guard.call(
        Kind.FORWARDED, "batch", () -> results(requests, post(forUsers, "a batch", requests)));
  }

  private JsonNode exchange(OkHttpClient client, String method, Object... params)
      throws IOException {
    var request = request(Call.of(method, params));
    return result(request, post(client, method, request));
  }

  private Envelope request(Call call) {
    return new Envelope("2.0", ids.incrementAndGet(), call.method(), call.params());
  }

  private JsonNode post(OkHttpClient client, String what, Object content) throws IOException {
    try (var response = send(client, content)) {
      return body(what, response);
    }
  }

  private okhttp3.Response send(OkHttpClient client, Object content) throws IOException {
    var request =
        new okhttp3.Request.Builder()
            .url(url)
            // Disable compression: geth takes longer to compress a response than to send it.
            .header("Accept-Encoding", "identity")
            .post(RequestBody.create(JSON.writeValueAsBytes(content), JSON_TYPE));
    try {
      return client.newCall(request.build()).execute();
    } catch (InterruptedIOException e) {
      // After a timeout, evict idle connections: each may be dead too, and cost another timeout.
      client.connectionPool().evictAll();
      throw e;
    }
  }

  private JsonNode body(String what, okhttp3.Response response) throws IOException {
    var source = requireNonNull(response.body()).source();
    if (source.request(maxResponse + 1)) {
      throw new ResponseTooLargeException(what + " returned too many bytes");
    }
    if (response.code() == UNAUTHORIZED) {
      throw new UnauthorizedException(
          UrlSecrets.removedFrom(source.readUtf8().strip(), response.request().url()));
    }
    var bytes = source.readByteArray();
    var body = parse(bytes);
    // Some nodes send a valid JSON-RPC error with an HTTP status of 4xx.
    if (!response.isSuccessful() && (response.code() >= 500 || !body.path("error").isObject())) {
      throw new HttpStatusException(response, bytes);
    }
    if (body.isMissingNode()) {
      throw malformed(what, "no JSON");
    }
    for (var element : body.isArray() ? body : List.of(body)) {
      if (element.path("error") instanceof ObjectNode error && error.path("message").isString()) {
        error.put(
            "message",
            UrlSecrets.removedFrom(error.path("message").asString(), response.request().url()));
      }
    }
    return body;
  }

  /**
   * Turns Nagle's algorithm off for the call's socket. OkHttp writes a large request in pieces, and
   * TCP would hold the last one back for 40 ms.
   */
  public static okhttp3.Response withoutDelay(Interceptor.Chain chain) throws IOException {
    requireNonNull(chain.connection()).socket().setTcpNoDelay(true);
    return chain.proceed(chain.request());
  }

  private static List<JsonNode> results(List<Envelope> requests, JsonNode responses) {
    var byId = new HashMap<Long, JsonNode>();
    // A node that rejects the whole batch responds with a single error.
    for (var response : responses.isArray() ? responses : List.of(responses)) {
      byId.put(response.path("id").asLong(-1), response);
    }
    return requests.stream()
        .map(request -> {
          var response = byId.getOrDefault(request.id(), byId.get(-1L));
          if (response == null) {
            throw malformed(request.method(), "responses to other calls");
          }
          return result(request, response);
        })
        .toList();
  }

  private static JsonNode result(Envelope request, JsonNode response) {
    var error = response.path("error");
    if (error.isObject()) {
      throw error(request.method(), error);
    }
    if (response.path("id").asLong(-1) != request.id()) {
      throw malformed(request.method(), "a response to another call");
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
    return new MalformedResponseException(method + " returned " + what);
  }
}
