package network.superblock.bench.scale;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A stub sequencer RPC for the queue. Every account has funds and nonce 0, every simulated leg
 * succeeds, and a block is due at each whole second.
 */
final class FundedAccounts implements AutoCloseable {

  private static final String ACCOUNT = "{\"nonce\":\"0x0\",\"balance\":\"0xffffffffffffffffff\"}";

  private static final Address NOBODY = Address.of(new byte[20]);

  private final HttpServer server;

  FundedAccounts() throws IOException {
    // Disable Nagle's algorithm, which would delay each response by 40 ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", FundedAccounts::reply);
    server.start();
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private static void reply(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
      var params = request.at("/params/0");
      var result =
          switch (request.path("method").asString()) {
            case AnnouncedBlock.METHOD -> SimulationJson.write(nextBlock()).toString();
            case SimulateLegRequest.METHOD -> leg(params);
            case SimulationJson.BUNDLE_METHOD -> bundle(params);
            default -> accounts(params);
          };
      var reply =
          "{\"jsonrpc\":\"2.0\",\"id\":%s,\"result\":%s}"
              .formatted(request.get("id"), result)
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, reply.length);
      exchange.getResponseBody().write(reply);
    }
  }

  private static String accounts(JsonNode params) {
    return "{\"baseFee\":\"0x7\",\"accounts\":[%s]}"
        .formatted(String.join(",", Collections.nCopies(params.size(), ACCOUNT)));
  }

  private static AnnouncedBlock nextBlock() {
    var now = Instant.now();
    var second = now.getEpochSecond();
    var dueIn = Duration.between(now, Instant.ofEpochSecond(second + 1));
    var parent = new BlockRef(new BlockNumber(second), AbiWord.of(second));
    return new AnnouncedBlock(
        parent,
        second + 1,
        /* gasLimit= */ 60_000_000,
        NOBODY,
        Hash32.ZERO,
        Wei.of(7),
        L1Fees.NONE,
        NOBODY,
        LegPolicy.DEFAULT,
        dueIn,
        dueIn);
  }

  private static String leg(JsonNode params) {
    return SimulationJson.write(success(SimulationJson.request(params).size())).toString();
  }

  private static String bundle(JsonNode params) {
    var legs = SimulationJson.bundleRound(params).legs().stream();
    var results = legs.map(leg -> success(leg.transactions().size())).toList();
    return SimulationJson.writeBundleResponse(Optional.of(results)).toString();
  }

  private static SimulatedLeg success(int transactions) {
    var each = new SimulatedLeg.CallResult(50_000, false, Bytes.EMPTY, List.of(), false);
    var result = new SimulationResult.Succeeded(List.of());
    return new SimulatedLeg(result, Collections.nCopies(transactions, each), true);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
