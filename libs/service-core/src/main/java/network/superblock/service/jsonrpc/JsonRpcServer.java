package network.superblock.service.jsonrpc;

import io.github.resilience4j.ratelimiter.RateLimiter;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers JSON-RPC 2.0 requests, single calls and batches, whichever transport brings them. */
public final class JsonRpcServer {

  private static final Logger log = LoggerFactory.getLogger(JsonRpcServer.class);
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final int LARGEST_BATCH = 100;
  private static final int PARSE_ERROR = -32700;
  private static final int INVALID_REQUEST = -32600;
  private static final int LARGEST_ANSWER = 25_000_000;

  /** These methods use shared resources: the client's memory, or our rate at the publisher. */
  private static final Pattern COSTLY =
      Pattern.compile("eth_(new\\w*Filter|subscribe|sendXTransaction)");

  private static final int SURCHARGE = 9;

  private final BiFunction<String, ArrayNode, Mono<JsonNode>> methods;

  /**
   * Makes a server.
   *
   * @param methods gives the result for a method's name and parameters, or fails with a {@link
   *     JsonRpcException}
   */
  public JsonRpcServer(BiFunction<String, ArrayNode, Mono<JsonNode>> methods) {
    this.methods = methods;
  }

  /**
   * Answers a request. It never fails: every failure becomes a JSON-RPC error.
   *
   * @param caller the rate limiter; a batch's further calls and costly methods take extra permits
   */
  public Mono<JsonNode> answer(String body, RateLimiter caller) {
    JsonNode request;
    try {
      request = JSON.readTree(body);
    } catch (JacksonException _) {
      request = JSON.missingNode();
    }
    if (request.isMissingNode()) {
      return refuse(request, PARSE_ERROR, "parse error");
    }
    if (!request.isArray()) {
      return single(request, caller, 0);
    }
    if (request.isEmpty()) {
      return refuse(request, INVALID_REQUEST, "empty batch");
    }
    if (request.size() > LARGEST_BATCH) {
      return refuse(request, INVALID_REQUEST, "batch too large");
    }
    var size = new AtomicLong();
    return Flux.fromIterable(request)
        .index()
        .concatMap(call ->
            size.get() > LARGEST_ANSWER
                ? refuse(call.getT2(), INVALID_REQUEST, "response too large")
                : single(call.getT2(), caller, call.getT1() == 0 ? 0 : 1))
        .doOnNext(answer -> size.addAndGet(answer.toString().length()))
        .reduce(JSON.createArrayNode(), ArrayNode::add)
        .cast(JsonNode.class);
  }

  private Mono<JsonNode> single(JsonNode request, RateLimiter caller, int cost) {
    var method = request.path("method");
    if (!method.isString() || request.path("id").isContainer()) {
      return refuse(request, INVALID_REQUEST, "invalid request");
    }
    var permits = cost + (COSTLY.matcher(method.stringValue()).matches() ? SURCHARGE : 0);
    if (permits > 0 && !caller.acquirePermission(permits)) {
      return Mono.just(error(request, tooManyRequests()));
    }
    return Mono.defer(() -> methods.apply(method.stringValue(), parametersOf(request)))
        .<JsonNode>map(result -> answerTo(request).set("result", result))
        .onErrorResume(failure -> Mono.just(error(request, explained(failure))));
  }

  static JsonRpcException tooManyRequests() {
    return JsonRpcException.limitExceeded("too many requests; slow down");
  }

  private static ArrayNode parametersOf(JsonNode request) {
    if (request.path("params") instanceof ArrayNode parameters) {
      return parameters;
    }
    if (request.hasNonNull("params")) {
      throw JsonRpcException.invalidParams("non-array args");
    }
    return JSON.createArrayNode();
  }

  private static JsonRpcException explained(Throwable failure) {
    return switch (Failures.unwrapped(failure)) {
      case JsonRpcException known -> known;
      case UnavailableException _, MalformedResponseException _ ->
          JsonRpcException.internal("the execution client does not answer");
      default -> {
        var reference = UUID.randomUUID();
        log.error("a JSON-RPC call failed, reference {}", reference, failure);
        yield JsonRpcException.internal("internal error, reference " + reference);
      }
    };
  }

  private static Mono<JsonNode> refuse(JsonNode request, int code, String message) {
    return Mono.just(error(request, JsonRpcException.own(code, message)));
  }

  private static JsonNode error(JsonNode request, JsonRpcException failure) {
    var answer = answerTo(request);
    var error =
        answer.putObject("error").put("code", failure.code()).put("message", failure.nodeMessage());
    // Wallets decode a contract's custom error from the data.
    if (failure.data() != null) {
      error.put("data", failure.data());
    }
    return answer;
  }

  private static ObjectNode answerTo(JsonNode request) {
    var id = request.path("id");
    return JSON.createObjectNode()
        .put("jsonrpc", "2.0")
        .set("id", id.isValueNode() ? id : NullNode.getInstance());
  }
}
