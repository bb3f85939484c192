package network.superblock.devnet.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtSubmission;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.Port;
import network.superblock.ethereum.ChainId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Signs demo xTs for the web console with the public test keys, without submitting them. */
public final class DemoSigner implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(DemoSigner.class);
  private static final String DEMOS = "/api/v1/demos";
  // The web console's demo xTs are signed by the test accounts from this index on. The accounts
  // take turns, because the queue delays an account's next xT after one has failed.
  private static final int FIRST_USER = 8;

  private record Response(int status, Object body) {}

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Demos demos;
  private final List<ChainId> chains;

  private final AtomicInteger signed = new AtomicInteger();

  /** Starts a loopback HTTP server that signs demo xTs between the first two rollups. */
  public DemoSigner(Port port, SortedMap<ChainId, URI> sequencers) {
    this.demos = new Demos(sequencers, new SecureRandom());
    this.chains = List.copyOf(sequencers.keySet());
    try {
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port.number());
      this.server = HttpServer.create(address, 0);
    } catch (IOException e) {
      throw new UncheckedIOException("the demo signer cannot listen on port " + port.number(), e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var response = response(exchange);
      var bytes = ApiJson.MAPPER.writeValueAsBytes(response.body());
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(response.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private Response response(HttpExchange exchange) {
    var method = exchange.getRequestMethod();
    var path = exchange.getRequestURI().getPath();

    if (method.equals("GET") && path.equals(DEMOS)) {
      return new Response(200, list());
    }
    if (method.equals("POST") && path.startsWith(DEMOS + "/")) {
      return sign(path.substring(DEMOS.length() + 1));
    }
    return problem(404, "Use GET " + DEMOS + " or POST " + DEMOS + "/<name>");
  }

  private static JsonNode list() {
    var list = JsonMapper.shared().createArrayNode();
    for (var demo : Demo.values()) {
      list.addObject()
          .put("name", demo.toString())
          .put("description", demo.description())
          .put("end", demo.end().name());
    }
    return list;
  }

  private Response sign(String name) {

    try {
      var request = demos.sign(Demo.named(name), nextUser(), chains.get(0), chains.get(1));
      return new Response(200, XtSubmission.of(request));
    } catch (IllegalArgumentException e) {
      return problem(404, String.valueOf(e.getMessage()));
    } catch (NodeException | IllegalStateException e) {
      log.warn("{} was not signed: {}", name, e.getMessage());
      return problem(503, "A sequencer does not respond. Try again in a moment.");
    }
  }

  private DevKey nextUser() {
    var users = Accounts.USERS - FIRST_USER;
    return Accounts.user(FIRST_USER + Math.floorMod(signed.getAndIncrement(), users));
  }

  private static Response problem(int status, String detail) {
    return new Response(
        status, JsonMapper.shared().createObjectNode().put("status", status).put("detail", detail));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }
}
