package network.superblock.xtqueue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.service.simulation.AnnouncedBlock;
import network.superblock.service.simulation.QueueToken;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Answers the queue's JSON-RPC calls over HTTP as the test says. */
final class ScriptedSequencer implements AutoCloseable {

  private static final JsonMapper JSON = JsonMapper.shared();

  private final HttpServer server;
  private final Map<String, String> results = new ConcurrentHashMap<>();
  private volatile String token = "";
  private volatile String user = "";
  private volatile Function<SimulateLegRequest, String> script =
      _ -> error(-32601, "no such method");

  private volatile Function<List<Address>, String> accounts = _ -> error(-32601, "no such method");

  ScriptedSequencer() {
    announces(0, Wei.of(1_000), L1Fees.NONE);
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    server.start();
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Names the next block from now on. Its parent has this number, also as its hash. */
  void announces(long parent, Wei baseFee, L1Fees l1Fees) {
    var nobody = Address.of(new byte[20]);
    var ref = new BlockRef(new BlockNumber(parent), AbiWord.of(parent));
    var block = new AnnouncedBlock(ref, 1, nobody, Hash32.ZERO, baseFee, l1Fees, nobody, true);
    gives(AnnouncedBlock.METHOD, SimulationJson.write(block).toString());
  }

  void simulates(Function<SimulateLegRequest, SimulationResult> simulation) {
    measures(question -> answerOf(simulation.apply(question), 50_000, question.size()));
  }

  /** Makes the answer for a leg whose transactions all use the same gas. */
  static SimulatedLeg answerOf(SimulationResult result, long gas, int transactions) {
    if (!(result instanceof SimulationResult.Succeeded(var accesses))) {
      return new SimulatedLeg(result, List.of(), true);
    }
    var each = new SimulatedLeg.CallResult(gas, !accesses.isEmpty(), Bytes.EMPTY, List.of(), false);
    return new SimulatedLeg(result, Collections.nCopies(transactions, each), true);
  }

  /** Also says what each transaction used. */
  void measures(Function<SimulateLegRequest, SimulatedLeg> simulation) {
    script = question -> "\"result\":" + SimulationJson.write(simulation.apply(question));
  }

  /** Gives this result to every call of a method. */
  void gives(String method, String json) {
    results.put(method, json);
  }

  Optional<QueueToken> lastToken() {
    return QueueToken.parse(token);
  }

  String lastUser() {
    return user;
  }

  void answers(String rest) {
    script = _ -> rest;
  }

  /** Answers for the accounts with these nonces and balances. */
  void reports(ChainId chain, Wei baseFee, Function<Address, AccountStates.State> states) {
    reports(asked -> {
      var found = asked.stream().collect(toMap(each -> new Account(chain, each), states));
      var answer = AccountsJson.answer(asked, new AccountStates(Map.of(chain, baseFee), found));
      return "\"result\":" + answer;
    });
  }

  void reports(Function<List<Address>, String> rest) {
    accounts = rest;
  }

  static String error(int code, String message) {
    return "\"error\":{\"code\":%d,\"message\":\"%s\"}".formatted(code, message);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      token = String.valueOf(exchange.getRequestHeaders().getFirst(QueueToken.HEADER));
      user = String.valueOf(exchange.getRequestHeaders().getFirst(QueueToken.USER_HEADER));
      var request = JSON.readTree(exchange.getRequestBody().readAllBytes());
      var answer =
          "{\"jsonrpc\":\"2.0\",\"id\":%s,%s}".formatted(request.get("id"), answer(request));
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, answer.getBytes(UTF_8).length);
      exchange.getResponseBody().write(answer.getBytes(UTF_8));
    }
  }

  private String answer(JsonNode request) {
    if (request.path("method").asString("").equals(AccountsJson.METHOD)) {
      return accounts.apply(AccountsJson.addresses(request.path("params").get(0)));
    }
    if (!request.path("method").asString("").equals(SimulateLegRequest.METHOD)) {
      var result = results.get(request.path("method").asString(""));
      return result == null ? error(-32601, "no such method") : "\"result\":" + result;
    }
    return script.apply(SimulationJson.question(request.path("params").get(0)));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
