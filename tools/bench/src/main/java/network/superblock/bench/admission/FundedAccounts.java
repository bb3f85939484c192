package network.superblock.bench.admission;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg;
import network.superblock.service.simulation.SimulationJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the queue as a sequencer does whose accounts all have funds and no transactions. Every
 * simulated leg succeeds.
 */
public final class FundedAccounts implements AutoCloseable {

  private static final String ACCOUNT = "{\"nonce\":\"0x0\",\"balance\":\"0xffffffffffffffffff\"}";

  private final HttpServer server;

  public FundedAccounts() throws IOException {
    // Without this the server's two writes of an answer would wait 40 ms for an acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", FundedAccounts::answer);
    server.start();
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
      var question = request.at("/params/0");
      var isSimulation = request.path("method").asString().equals(SimulateLegRequest.METHOD);
      var answer =
          "{\"jsonrpc\":\"2.0\",\"id\":%s,\"result\":%s}"
              .formatted(request.get("id"), isSimulation ? success(question) : accounts(question))
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private static String accounts(JsonNode question) {
    return "{\"baseFee\":\"0x7\",\"accounts\":[%s]}"
        .formatted(String.join(",", Collections.nCopies(question.size(), ACCOUNT)));
  }

  private static String success(JsonNode question) {
    var count = SimulationJson.question(question).transactions().size();
    var usage = Collections.nCopies(count, new SimulatedLeg.Usage(50_000, false));
    var result = new SimulationResult.Succeeded(List.of());
    return SimulationJson.write(new SimulatedLeg(result, usage)).toString();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
