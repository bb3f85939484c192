package network.superblock.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Passes the {@code eth_} methods on to real nodes by path, as a network's address does. */
public final class NodeProxy implements AutoCloseable {

  public final Map<String, URI> nodes = new ConcurrentHashMap<>();

  /** These are the responses of other paths, with single quotes. */
  public final Map<String, String> canned = new ConcurrentHashMap<>();

  /** These are the results by JSON-RPC method of a rollup without a node, with single quotes. */
  public final Map<String, String> results = new ConcurrentHashMap<>();

  /** The next request for each of these paths gets no response. */
  public final Set<String> dropsOnce = ConcurrentHashMap.newKeySet();

  /** While this is set, the node takes each transaction and the caller gets an error. */
  public final AtomicBoolean losesResponses = new AtomicBoolean();

  /** While this is set, blocks name a beacon block, which anvil's never do. */
  public final AtomicBoolean showsBeaconChain = new AtomicBoolean();

  /** Changes a node's result, or throws a {@link JsonRpcException} in its place. */
  public interface Change {
    JsonNode of(JsonNode call, JsonNode result);
  }

  public volatile Change change = (_, result) -> result;

  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final HttpServer server;

  public NodeProxy() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public String url() {
    return "http://127.0.0.1:" + port();
  }

  private void respond(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath();
    if (dropsOnce.remove(path)) {
      exchange.close();
      return;
    }
    var node = nodes.get(path);
    var request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    var body =
        node == null ? cannedResponse(path, request).replace('\'', '"') : forward(node, request);
    exchange.getResponseHeaders().add("Connection", "close");
    StubResponses.send(exchange, 200, body);
  }

  private String cannedResponse(String path, String request) {
    if (!path.startsWith("/rpc/") || results.isEmpty()) {
      return canned.getOrDefault(path, "{}");
    }
    var call = JsonMapper.shared().readTree(request);
    return "{'jsonrpc':'2.0','id':%s,'result':%s}"
        .formatted(call.get("id"), results.get(call.get("method").asString()));
  }

  private String forward(URI node, String request) {
    var call = JsonMapper.shared().readTree(request);
    var method = call.required("method").asString();
    var response = JsonMapper.shared().createObjectNode().put("jsonrpc", "2.0");
    response.set("id", call.get("id"));
    try {
      if (!method.startsWith("eth_")) {
        throw JsonRpcException.methodNotFound(method);
      }
      var result = JsonRpcClient.of(node).call(method, call.path("params").valueStream().toArray());
      if (method.equals("eth_sendRawTransaction") && losesResponses.get()) {
        throw JsonRpcException.internal("the response is lost");
      }
      if (showsBeaconChain.get() && result instanceof ObjectNode block && block.has("miner")) {
        block.set("parentBeaconBlockRoot", block.get("hash"));
      }
      response.set("result", change.of(call, result));
    } catch (JsonRpcException e) {
      response.putObject("error").put("code", e.code()).put("message", e.nodeMessage());
    }
    requests.add(request);
    return response.toString();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
