package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.jsonrpc.JsonRpcClient;

/** A test load balancer over two real Ethereum nodes, one of which is a lagging fork. */
public final class LaggingBalancer implements AutoCloseable {

  private final AtomicInteger staleResponses = new AtomicInteger();
  private final URI current;
  private final EthereumNode lagging;
  private final HttpServer server;
  private volatile Predicate<String> toLagging = _ -> false;
  private volatile Predicate<String> refused = _ -> false;
  private volatile boolean isOverQuota;

  /** Forks a lagging node at the head of {@code current}. It initially receives no requests. */
  public LaggingBalancer(URI current, long chainId) throws IOException {
    this.current = current;
    this.lagging = EthereumNode.start(NodeOptions.l2(chainId));
    JsonRpcClient.of(lagging.rpc())
        .call("anvil_reset", Map.of("forking", Map.of("jsonRpcUrl", current.toString())));
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::forward);
    server.start();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /**
   * Makes the load balancer send a request to its lagging node if the predicate accepts the body.
   */
  public void lagFor(Predicate<String> requests) {
    toLagging = requests;
    staleResponses.set(0);
  }

  /** Makes the load balancer fail matching requests with a JSON-RPC error and HTTP 200. */
  public void refuse(Predicate<String> requests) {
    refused = requests;
  }

  /** Makes the load balancer reject all further requests with HTTP 429. */
  public void exceedQuota() {
    isOverQuota = true;
  }

  /** Returns how many requests went to the lagging node since the routing last changed. */
  public int staleResponses() {
    return staleResponses.get();
  }

  @Override
  public void close() {
    server.stop(0);
    lagging.close();
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (isOverQuota) {
        exchange.sendResponseHeaders(429, -1);
        return;
      }
      if (refused.test(request)) {
        request = request.replace("eth_", "unknown_");
      }
      var isStale = toLagging.test(request);
      // Anvil rejects a log range beyond its head, so truncate the range as other clients do.
      var response =
          isStale
              ? post(
                  lagging.rpc(),
                  request.replaceAll("\"toBlock\":\"\\w+\"", "\"toBlock\":\"latest\""))
              : post(current, request);
      if (isStale) {
        staleResponses.incrementAndGet();
      }
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private static byte[] post(URI node, String body) {
    return new RawHttp(node).post("/", body).bytes();
  }
}
