package network.superblock.bench.admission;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import tools.jackson.databind.json.JsonMapper;

/** Answers the queue as a sequencer does whose accounts all have funds and no transactions. */
final class FundedAccounts implements AutoCloseable {

  private static final String ACCOUNT = "{\"nonce\":\"0x0\",\"balance\":\"0xffffffffffffffffff\"}";

  private final HttpServer server;

  FundedAccounts() throws IOException {
    // Without this the server's two writes of an answer would wait 40 ms for an acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", FundedAccounts::answer);
    server.start();
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
      var accounts = String.join(",", Collections.nCopies(request.at("/params/0").size(), ACCOUNT));
      var answer =
          "{\"jsonrpc\":\"2.0\",\"id\":%s,\"result\":{\"baseFee\":\"0x7\",\"accounts\":[%s]}}"
              .formatted(request.get("id"), accounts)
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
