package network.superblock.clients.execution.opstack;

import static java.util.Objects.requireNonNull;
import static network.superblock.clients.execution.engine.EngineJson.MAPPER;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.hash.Keccak256;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.Protocol;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes op-geth behave as op-reth does on a newer fork: it serves only {@code engine_getPayloadV5},
 * skips an invalid listed transaction without a word, and proves no state but its head's.
 */
final class RethStandIn implements Interceptor {

  private static final MediaType JSON = MediaType.get("application/json");

  final List<String> methods = new CopyOnWriteArrayList<>();

  @Override
  public Response intercept(Chain chain) throws IOException {
    var body = new Buffer();
    requireNonNull(chain.request().body()).writeTo(body);
    var call = MAPPER.readTree(body.readByteArray());
    var method = call.path("method").asString("");
    methods.add(method);
    var answer =
        switch (method) {
          case "engine_getPayloadV4" -> error(call, -38005, "Unsupported fork");
          case "engine_getPayloadV5" ->
              ask(chain, ((ObjectNode) call).put("method", "engine_getPayloadV4"));
          case "engine_forkchoiceUpdatedV3" -> skippingInvalid(chain, call);
          case "eth_getProof" ->
              error(call, -32602, "distance to target block exceeds maximum proof window");
          default -> ask(chain, call);
        };
    return new Response.Builder()
        .request(chain.request())
        .protocol(Protocol.HTTP_1_1)
        .code(200)
        .message("OK")
        .body(ResponseBody.create(answer.toString(), JSON))
        .build();
  }

  private static JsonNode skippingInvalid(Chain chain, JsonNode call) throws IOException {
    var answer = ask(chain, call);
    var error = answer.at("/error/data/err").asString("");
    var listed = (ArrayNode) call.at("/params/1/transactions");
    var size = listed.size();
    listed.removeIf(raw -> error.contains(Keccak256.hash(Hex.bytes(raw)).toString()));
    return listed.size() == size ? answer : skippingInvalid(chain, call);
  }

  private static JsonNode ask(Chain chain, JsonNode call) throws IOException {
    var request = chain.request().newBuilder().post(RequestBody.create(call.toString(), JSON));
    try (var response = chain.proceed(request.build())) {
      return MAPPER.readTree(requireNonNull(response.body()).bytes());
    }
  }

  private static JsonNode error(JsonNode call, int code, String message) {
    var answer = MAPPER.createObjectNode().set("id", call.get("id"));
    answer.putObject("error").put("code", code).put("message", message);
    return answer;
  }
}
