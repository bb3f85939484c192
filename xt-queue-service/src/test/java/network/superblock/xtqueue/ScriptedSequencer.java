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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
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
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.service.simulation.QueueToken;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Responds to the queue's JSON-RPC calls over HTTP as the test says. Until then each leg succeeds,
 * and it knows no account.
 */
final class ScriptedSequencer implements AutoCloseable {

  private static final JsonMapper JSON = JsonMapper.shared();

  /** The next block lies above all commits, so it has no draft and holds what has committed. */
  private static final long FAR_AHEAD = 1_000_000;

  /** A test's clock hardly moves. So a block is due at once, and still has time for votes. */
  private static final Duration VOTES_FOR = Duration.ofSeconds(12);

  /** The next announcement has this policy. */
  volatile LegPolicy policy = LegPolicy.DEFAULT;

  private final HttpServer server;
  private final List<BundleRound> rounds = new CopyOnWriteArrayList<>();
  private final Map<String, String> results = new ConcurrentHashMap<>();
  private final AtomicInteger singleRounds = new AtomicInteger();
  private volatile String token = "";
  private volatile String user = "";
  private volatile Function<SimulateLegRequest, String> script =
      _ -> error(-32601, "no such method");
  private volatile Function<BundleRound, String> bundles = _ -> error(-32601, "no such method");
  private volatile Function<List<Address>, String> accounts = _ -> error(-32601, "no such method");

  ScriptedSequencer() {
    announces(FAR_AHEAD, Wei.of(1_000), L1Fees.NONE);
    simulates(_ -> new SimulationResult.Succeeded(List.of()));
    // Without this the server's two writes of a response would wait 40 ms for an acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    // The server's thread is a daemon only if a daemon starts it.
    CompletableFuture.runAsync(server::start, Thread::startVirtualThread).join();
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Names the next block from now on. Its parent has this number, also as its hash. */
  void announces(long parent, Wei baseFee, L1Fees l1Fees) {
    announces(new BlockRef(new BlockNumber(parent), AbiWord.of(parent)), baseFee, l1Fees);
  }

  void announces(BlockRef parent, Wei baseFee, L1Fees l1Fees) {
    announces(parent, baseFee, l1Fees, Duration.ZERO);
  }

  void announces(BlockRef parent, Wei baseFee, L1Fees l1Fees, Duration dueIn) {
    var nobody = Address.ZERO;
    var block =
        new AnnouncedBlock(
            parent,
            1,
            60_000_000,
            nobody,
            Hash32.ZERO,
            baseFee,
            l1Fees,
            nobody,
            policy,
            dueIn,
            VOTES_FOR);
    gives(AnnouncedBlock.METHOD, SimulationJson.write(block).toString());
  }

  /** Says how each leg ends, both alone and in a bundle. */
  void simulates(Function<SimulateLegRequest, SimulationResult> simulation) {
    measures(query -> responseOf(simulation.apply(query), 50_000, query.size()));
    plans(round -> Optional.of(resultsOf(round, simulation)));
  }

  /** Responds to only the rounds of bundles. An empty response refuses the whole round. */
  void plans(Function<BundleRound, Optional<List<SimulatedLeg>>> plan) {
    bundles = round -> "\"result\":" + SimulationJson.writeBundleResponse(plan.apply(round));
  }

  /**
   * Each transaction claims to use the mailbox, or the queue would simulate its xT solo for that.
   */
  static List<SimulatedLeg> resultsOf(
      BundleRound round, Function<SimulateLegRequest, SimulationResult> simulation) {
    var each = new SimulatedLeg.CallResult(50_000, true, Bytes.EMPTY, List.of(), false);
    var results = new ArrayList<SimulatedLeg>();
    for (var leg : round.legs()) {
      var result = simulation.apply(SimulateLegRequest.alone(round, leg));
      var count = result instanceof SimulationResult.Succeeded ? leg.transactions().size() : 0;
      results.add(new SimulatedLeg(result, Collections.nCopies(count, each), false));
    }
    return results;
  }

  /** Lists the rounds of bundles that the queue has asked for. */
  List<BundleRound> rounds() {
    return List.copyOf(rounds);
  }

  /** Counts the rounds of single xTs: solo simulations, and the simulations of users. */
  int singleRounds() {
    return singleRounds.get();
  }

  /** Makes the response for a leg whose transactions all use the same gas. */
  static SimulatedLeg responseOf(SimulationResult result, long gas, int transactions) {
    if (!(result instanceof SimulationResult.Succeeded(var accesses))) {
      return new SimulatedLeg(result, List.of(), true);
    }
    var each = new SimulatedLeg.CallResult(gas, !accesses.isEmpty(), Bytes.EMPTY, List.of(), false);
    return new SimulatedLeg(result, Collections.nCopies(transactions, each), true);
  }

  /** Also says what each transaction used. */
  void measures(Function<SimulateLegRequest, SimulatedLeg> simulation) {
    script = query -> "\"result\":" + SimulationJson.write(simulation.apply(query));
  }

  /** Gives every sender this nonce after the mempool, and this balance in wei. */
  void knowsSenders(long nonce, long balance) {
    gives(
        AccountsJson.SENDER_METHOD,
        "{\"nonce\":\"0x%x\",\"balance\":\"0x%x\"}".formatted(nonce, balance));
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

  void responds(String rest) {
    script = _ -> rest;
    bundles = _ -> rest;
  }

  /** Responds for the accounts with these nonces and balances. */
  void reports(ChainId chain, Wei baseFee, Function<Address, AccountStates.State> states) {
    reports(chain, new AccountStates.Prices(baseFee), states);
  }

  void reports(
      ChainId chain, AccountStates.Prices prices, Function<Address, AccountStates.State> states) {
    reports(asked -> {
      var found = asked.stream().collect(toMap(each -> new Account(chain, each), states));
      var response = AccountsJson.response(asked, new AccountStates(Map.of(chain, prices), found));
      return "\"result\":" + response;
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
      var response =
          "{\"jsonrpc\":\"2.0\",\"id\":%s,%s}".formatted(request.get("id"), respond(request));
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, response.getBytes(UTF_8).length);
      exchange.getResponseBody().write(response.getBytes(UTF_8));
    }
  }

  private String respond(JsonNode request) {
    var method = request.path("method").asString("");
    var query = request.at("/params/0");
    return switch (method) {
      case AccountsJson.METHOD -> accounts.apply(AccountsJson.addresses(query));
      case SimulateLegRequest.METHOD -> {
        singleRounds.incrementAndGet();
        yield script.apply(SimulationJson.request(query));
      }
      case SimulationJson.BUNDLE_METHOD -> {
        var round = SimulationJson.bundleRound(query);
        rounds.add(round);
        yield bundles.apply(round);
      }
      default -> {
        var result = results.get(method);
        yield result == null ? error(-32601, "no such method") : "\"result\":" + result;
      }
    };
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
