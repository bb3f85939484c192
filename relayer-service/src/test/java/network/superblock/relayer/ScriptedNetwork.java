package network.superblock.relayer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.Samples.SIGNED;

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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.relayer.jsonrpc.TransactionJson;
import network.superblock.service.simulation.AccountsJson;
import tools.jackson.databind.JsonNode;

/**
 * An HTTP server that plays the xT queue and the rollups' nodes, and responds as the test has set
 * its fields.
 */
final class ScriptedNetwork implements AutoCloseable {

  /** The number of the latest block. There is one block a second. */
  static final long HEAD = 100;

  /** A call with this input reaches another rollup. */
  static final String CROSSING = "0xc0";

  /** A call with this input catches the mailbox's revert and returns it, as Multicall3 does. */
  static final String CATCHING = "0xca";

  /** A call with this input catches the mailbox's revert, and only a trace shows that. */
  static final String SWALLOWING = "0x5a";

  /** The gas that each transaction uses, at one wei. */
  static final long GAS_USED = 100_000;

  /**
   * The queue's requests so far: the last path segment, the caller's header and the user's header.
   */
  final List<String> calls = new CopyOnWriteArrayList<>();

  final Map<XtId, StatusName> statuses = new ConcurrentHashMap<>();
  final Set<Address> emptyOnB = ConcurrentHashMap.newKeySet();
  volatile long feeCap = 10;
  volatile boolean isSick;

  /** The number of JSON-RPC calls to the rollups. */
  final AtomicInteger reads = new AtomicInteger();

  /** A leg with fewer calls fails in its simulation. */
  volatile int leastCalls;

  /** The number of xTs that the queue has prepared without a quote. */
  final AtomicInteger simulations = new AtomicInteger();

  /** The last calls that the queue has prepared. */
  final AtomicReference<UnsignedXt> lastCalls = new AtomicReference<>();

  /** How much higher the fee caps of an xT from a quote are. */
  volatile long quoteSurcharge;

  /** Whether an order's call on its own rollup gets as far as the mailbox. */
  volatile boolean ordersAreValid = true;

  /** The status with which a submission that waits ends. */
  volatile StatusName afterWait = StatusName.COMMITTED;

  /** The raw transactions that the mempools have accepted. */
  final List<String> mempool = new CopyOnWriteArrayList<>();

  /** The next nonce of every account. */
  volatile long nonce;

  volatile boolean hasReceipts;

  /** The rollups' nodes lack this method. */
  volatile String missingMethod = "";

  /** Requests whose path ends with this segment get a 503. */
  volatile String overloaded = "";

  /** Whether the queue refuses quotes, but still prepares the xTs of signed requests. */
  volatile boolean isBusy;

  /** The problem type of those 503s. */
  volatile String refusal = "overloaded";

  /** The versions of the contracts that each rollup has. */
  final Map<ChainId, List<AppContracts>> versions =
      new ConcurrentHashMap<>(
          Map.of(
              Samples.A, List.of(AppContracts.newest(Samples.MAILBOX)),
              Samples.B, List.of(AppContracts.newest(Samples.MAILBOX))));

  /** The real nodes that respond instead of this server. */
  final Map<ChainId, JsonRpcClient> realNodes = new ConcurrentHashMap<>();

  /** The JSON-RPC requests for which a real node returns an error instead. */
  volatile Predicate<JsonNode> nodeRefuses = _ -> false;

  /** Whether the queue responds to every request with a 503. */
  volatile boolean isQueueDown;

  /** Whether the queue reports that its admission is paused. */
  volatile boolean isPaused;

  /** The JSON-RPC requests for which a real node says that it has pruned the data. */
  volatile Predicate<JsonNode> nodeLacks = _ -> false;

  /** Why the queue's simulations fail, if they do. */
  volatile Optional<XtReason> failure = Optional.empty();

  private static final String AGGREGATE3 = Multicall3.aggregate3(List.of()).slice(0, 4).toString();
  private static final Address ORDERS = OrdersContract.address(Samples.MAILBOX);

  static {
    // Without this, each response waits 40 ms for a delayed acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;

  ScriptedNetwork() {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try {
      server = HttpServer.create(address, 0, "/", this::serve);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    var call = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    if (exchange.getRequestURI().getPath().startsWith("/rpc/")) {
      reads.incrementAndGet();
      var chain = new ChainId(Long.parseLong(call));
      var request = ApiJson.MAPPER.readTree(exchange.getRequestBody());
      var real = realNodes.get(chain);
      respond(exchange, real == null ? node(chain, request) : forward(real, request));
      return;
    }
    if (call.equals("events")) {
      respond(exchange, problem("not-found", 404));
      return;
    }
    var headers = exchange.getRequestHeaders();
    calls.add(
        String.join(
            " ", call, headers.getFirst(RelayHeaders.CALLER), headers.getFirst(RelayHeaders.USER)));
    var request = exchange.getRequestBody().readAllBytes();
    var query = String.valueOf(exchange.getRequestURI().getQuery());
    var waits = query.equals("wait=COMMITTED");
    var isQuote = call.equals("prepare") && !query.contains("signed=true");
    Object response =
        isQueueDown || call.equals(overloaded) || (isQuote && isBusy)
            ? problem(refusal, 503)
            : switch (call) {
              case "prepare" -> prepare(ApiJson.MAPPER.readValue(request, UnsignedXt.class));
              case "xts", "cancellation" ->
                  new StatusResponse(new XtId(SIGNED.id()), waits ? afterWait : StatusName.QUEUED);
              case "admission" -> new AdmissionReport(isPaused, null, XtTraffic.OPEN, null);
              case "statuses" ->
                  statuses.entrySet().stream()
                      .map(it -> new StatusResponse(it.getKey(), it.getValue()))
                      .toList();
              default -> problem("not-found", 404);
            };
    if (call.equals("xts") && response instanceof StatusResponse it) {
      var legs =
          ApiJson.MAPPER.readValue(request, XtSubmission.class).transactions().stream()
              .map(leg -> new TransactionRequest(leg.chainId(), leg.rawTransactions()));
      statuses.putIfAbsent(new XtRequest(legs.toList()).id(), it.status());
    }
    respond(exchange, response);
  }

  private JsonNode forward(JsonRpcClient node, JsonNode request) {
    var response =
        ApiJson.MAPPER.createObjectNode().put("jsonrpc", "2.0").set("id", request.get("id"));
    try {
      if (nodeRefuses.test(request)) {
        throw JsonRpcException.limitExceeded("too much");
      }
      if (nodeLacks.test(request)) {
        throw JsonRpcException.own(4444, "pruned history unavailable");
      }
      var parameters = request.path("params").valueStream().toArray();
      return response.set("result", node.forward(request.path("method").asString(), parameters));
    } catch (JsonRpcException e) {
      response.putObject("error").put("code", e.code()).put("message", e.nodeMessage());
      return response;
    }
  }

  private JsonNode node(ChainId chain, JsonNode request) {
    var response =
        ApiJson.MAPPER.createObjectNode().put("jsonrpc", "2.0").set("id", request.get("id"));
    var first = request.at("/params/0");
    var closed = Bytes.of(MailboxContract.CLOSED.getBytes(UTF_8)).toString();
    var input = first.path("data").asString(first.path("input").asString(""));
    var isOrder = first.path("to").asString("").equals(ORDERS.toString());
    if (input.equals(CROSSING) || (isOrder && ordersAreValid)) {
      response
          .putObject("error")
          .put("code", 3)
          .put("message", "execution reverted")
          .put("data", closed);
      return response;
    }
    if (request.path("method").asString().equals(missingMethod)) {
      response.putObject("error").put("code", -32601).put("message", "no such method");
      return response;
    }
    if (first.path("to").asString("").equals(Samples.TOKEN.toString())) {
      return response.put("result", "0x" + "0f".repeat(32));
    }
    if (input.startsWith(AGGREGATE3) && request.path("params").has(2)) {
      return response.put("result", "0x");
    }
    var next = TransactionJson.hex(nonce);
    var account = Map.of("nonce", next, "balance", TransactionJson.hex(Long.MAX_VALUE));
    Object result =
        switch (request.path("method").asString()) {
          case "eth_call" -> input.equals(CATCHING) ? closed : request.at("/params/1");
          case "superblock_crossesRollups" -> input.equals(SWALLOWING);
          case "eth_getCode" ->
              requireNonNull(versions.get(chain)).stream()
                      .anyMatch(it -> it.bridge().toString().equals(first.asString()))
                  ? "0x00"
                  : "0x";
          case "eth_getTransactionCount" -> next;
          case "eth_sendRawTransaction" -> mempool.add(first.asString());
          case "eth_getBlockByNumber", "eth_getBlockByHash" ->
              Map.of(
                  "timestamp",
                  first.asString().equals("latest") ? TransactionJson.hex(HEAD) : first);
          case "eth_getTransactionReceipt" ->
              hasReceipts
                  ? Map.of(
                      "status",
                      "0x1",
                      "gasUsed",
                      TransactionJson.hex(GAS_USED),
                      "effectiveGasPrice",
                      "0x1")
                  : null;
          case AccountsJson.METHOD ->
              Map.of("accounts", Collections.nCopies(first.size(), account));
          default -> null;
        };
    return response.putPOJO("result", result);
  }

  private static void respond(HttpExchange exchange, Object response) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");

      exchange.sendResponseHeaders(response instanceof Problem it ? it.status() : 200, 0);
      exchange.getResponseBody().write(ApiJson.MAPPER.writeValueAsBytes(response));
    }
  }

  private static Problem problem(String name, int status) {
    return new Problem(Problem.TYPE_PREFIX + name, name, status, "Later", null, null, null);
  }

  private Object prepare(UnsignedXt xt) {
    if (emptyOnB.contains(requireNonNull(xt.serveFrom()))
        || xt.legs().getFirst().calls().size() < leastCalls) {
      return PreparedXt.refused(
          new XtReason(
              XtReason.Kind.VOTED_DOWN,
              "insufficient funds",
              List.of(Samples.B),
              VoteRefusal.Cause.INVALID_TRANSACTION,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null));
    }
    if (failure.isPresent()) {
      return PreparedXt.refused(failure.get());
    }
    if (isSick) {
      return problem("sequencer-declined", 502);
    }
    var reuses = xt.quote() != null;
    lastCalls.set(xt);
    simulations.addAndGet(reuses ? 0 : 1);
    var it = OrderSignerTest.prepared(xt, reuses ? feeCap + quoteSurcharge : feeCap, List.of());
    var quote = reuses ? null : Samples.quoteOf(xt.legs().getFirst().calls());
    return new PreparedXt(true, null, it.binding(), it.legs(), it.unsafeAlone(), quote, reuses);
  }
}
