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
 * Calls one node by JSON-RPC 2.0 over HTTP, and waits on the caller's thread. Making a block takes
 * a dozen calls in a row, and handing each to an event loop would cost more than the call itself.
 *
 * <p>web3j supplies the requests and the response types of the standard methods. This class sends
 * them, because web3j's own transport reads a response of any size and matches the answers of a
 * batch by their order.
 *
 * <p>A call fails with a {@link JsonRpcException} for the node's own error, with a {@link
 * MalformedResponseException}, or with what its {@link CallGuard} throws if no answer comes.
 */
public final class JsonRpcClient {

  /** The answer to a user's call has at most this many bytes. */
  public static final int LARGEST_FORWARDED = 25_000_000;

  /** Only one answer to a user that is larger than this is read at a time. */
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
          .addNetworkInterceptor(UrlSecrets::logIn)
          // A timeout closes a connection of HTTP/1.1. One of HTTP/2 would serve the next call too.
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

  /** Holds web3j apart, so that a program loads it only when it makes a typed call. */
  private static final class Standard {
    // This instance only makes requests. It has no transport, and its executor starts no thread.
    static final Web3j REQUESTS = Web3j.build(null, 0, Executors.newScheduledThreadPool(0));
  }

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

  /** Returns a client of the same node that waits this long in {@link #forward}. */
  public JsonRpcClient withForwardTimeout(Duration timeout) {
    return new JsonRpcClient(http, timeout, url, maxResponse, guard);
  }

  /** Makes a client for a tool or a test: {@link CallGuard#NONE}, and 30 s for each call. */
  public static JsonRpcClient of(URI url) {
    return of(url, DEFAULT_TIMEOUT);
  }

  /** Makes a client with {@link CallGuard#NONE}. */
  public static JsonRpcClient of(URI url, Duration timeout) {
    return new JsonRpcClient(url, timeout, DEFAULT_MAX_RESPONSE, CallGuard.NONE);
  }

  /**
   * Calls a standard method that may be repeated, as in {@code call(Web3j::ethChainId)}.
   *
   * @param method makes the request, and does not send it
   */
  public <R extends Response<?>> R call(Function<Web3j, Request<?, R>> method) {
    var typed = method.apply(Standard.REQUESTS);
    var result = call(typed.getMethod(), typed.getParams().toArray());
    try {
      var response = JSON.createObjectNode().set("result", result);
      // web3j shares its reader, but builds a new mapper each time.
      return ObjectMapperFactory.getObjectReader().treeToValue(response, typed.getResponseType());
    } catch (JacksonException _) {
      throw malformed(typed.getMethod(), "a result of another type");
    }
  }

  /**
   * Calls a method that changes nothing, or nothing more when it is called again.
   *
   * @param params the elements of the JSON array of parameters
   * @return the result; JSON's null as a null node
   */
  public JsonNode call(String method, Object... params) {
    return guard.call(Kind.REPEATABLE, method, () -> exchange(http, method, params));
  }

  /** Calls a method at most once. After an outage the call may still have run. */
  public JsonNode callOnce(String method, Object... params) {
    return guard.call(Kind.ONCE, method, () -> exchange(withoutRetry, method, params));
  }

  /**
   * Passes a user's call on. The user chooses the method's name, so it labels no metric.
   *
   * @throws JsonRpcException also if the answer is larger than {@link #LARGEST_FORWARDED}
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
   * Calls a method of ours that runs a user's code. The user chooses how long that takes, so the
   * guard neither repeats the call nor counts its failure against the node.
   */
  public JsonNode callUntrusted(String method, Object... params) {
    return guard.call(Kind.FORWARDED, method, () -> exchange(http, method, params));
  }

  /**
   * Reads the answer to a user's call, up to a limit. A parsed answer takes several times its
   * bytes, so large ones wait for each other.
   */
  private JsonNode forwardedBody(String method, okhttp3.Response response) throws IOException {
    var source = requireNonNull(response.body()).source();
    if (!source.request(SMALL_FORWARDED)) {
      return body(method, response);
    }
    // The call's timeout ends each holder's read, so this wait ends too.
    largeForwarded.acquireUninterruptibly();
    try {
      var limit = Math.min(maxResponse, LARGEST_FORWARDED);
      if (source.request(limit + 1)) {
        throw JsonRpcException.limitExceeded(
            "the answer has more than " + limit + " bytes; ask for less");
      }
      return body(method, response);
    } finally {
      largeForwarded.release();
    }
  }

  /**
   * Makes several calls that change nothing in one exchange. The node may run them at the same
   * time.
   *
   * @return the results in the order of the calls; the first error fails them all
   */
  public List<JsonNode> callAll(List<Call> calls) {
    var requests = calls.stream().map(this::request).toList();
    return guard.call(
        Kind.REPEATABLE, "batch", () -> results(requests, post(http, "a batch", requests)));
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
            // Geth would compress each answer, which takes longer than sending it.
            .header("Accept-Encoding", "identity")
            .post(RequestBody.create(JSON.writeValueAsBytes(content), JSON_TYPE));
    try {
      return client.newCall(request.build()).execute();
    } catch (InterruptedIOException e) {
      // The idle connections may be silent too, and each would cost another timeout.
      client.connectionPool().evictAll();
      throw e;
    }
  }

  private JsonNode body(String what, okhttp3.Response response) throws IOException {
    var source = requireNonNull(response.body()).source();
    if (source.request(maxResponse + 1)) {
      throw new ResponseTooLargeException(what + " was answered with too many bytes");
    }
    if (response.code() == UNAUTHORIZED) {
      throw new UnauthorizedException(
          UrlSecrets.removedFrom(source.readUtf8().strip(), response.request().url()));
    }
    var bytes = source.readByteArray();
    var body = parse(bytes);
    // Some nodes send their own error with a status of 4xx.
    if (!response.isSuccessful() && (response.code() >= 500 || !body.path("error").isObject())) {
      throw new HttpStatusException(response, bytes);
    }
    if (body.isMissingNode()) {
      throw malformed(what, "no JSON");
    }
    for (var answer : body.isArray() ? body : List.of(body)) {
      if (answer.path("error") instanceof ObjectNode error && error.path("message").isString()) {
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

  private static JsonNode result(Envelope request, JsonNode response) {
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
