package network.superblock.sequencer.calls;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.simulation.CrossingCheck;
import network.superblock.clients.simulation.TracedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.security.Caller;
import network.superblock.service.simulation.SimulationPurpose;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Forwards users' calls to the execution clients, with limits that reserve CPU for block building.
 * Cheap reads never wait for executions, and no caller can use a queue's whole capacity. See
 * docs/rollups/json-rpc.md, "Limits".
 */
public final class PublicCalls {

  private static final Duration SLOW = Duration.ofMillis(250);

  private final PublicClient clients;
  private final FairCalls reads = new FairCalls("public-read", 16, 4, SLOW);
  private final FairCalls lookups = new FairCalls("public-lookup", 3, 2, SLOW);
  private final FairCalls largeReads = FairCalls.paced("public-large-read", 2, Duration.ZERO);
  private final FairCalls filterChanges = FairCalls.paced("public-filter", 2, SLOW);
  private final LargeResponses large = new LargeResponses();
  private final Duration totalTimeout;
  private final FairCalls executions;
  private final FairCalls offerSimulations;
  private final FairCalls plans = new FairCalls("plan", 2, 2, ChronoUnit.FOREVER.getDuration());
  private final OpenFilters filters;
  private final LogSearch logs;
  private final Set<String> extraMethods;

  /**
   * Creates the queues for users' JSON-RPC calls to the execution client.
   *
   * @param timeout the time limit of a log search. Any call fails after twice this time
   * @param extraMethods further methods to forward; nothing bounds the work of one such call
   */
  public PublicCalls(
      PublicClient clients, InstantSource clock, Duration timeout, Set<String> extraMethods) {
    this.extraMethods = Set.copyOf(extraMethods);
    this.clients = clients;
    this.totalTimeout = timeout.multipliedBy(2);
    var perCaller = clients.hasSecondClient() ? 2 : 1;
    var forOffers = clients.hasSecondClient() ? 4 : 1;
    this.executions = new FairCalls("public-execution", 2 * perCaller, perCaller, SLOW);
    this.offerSimulations =
        new FairCalls("offer-simulation", forOffers, forOffers, ChronoUnit.FOREVER.getDuration());
    this.filters = new OpenFilters(clock);
    this.logs = new LogSearch(clock, timeout);
  }

  /** Runs a user's cheap read on the primary execution client, which has the mempool. */
  public <T> Mono<T> read(Caller caller, Function<ExecutionClient, T> work) {
    return run(reads, caller, () -> work.apply(clients.forReads()));
  }

  /** Runs a user's read, whose response may be large, on the primary execution client. */
  public <T> Mono<T> lookUp(Caller caller, Function<ExecutionClient, T> work) {
    return run(lookups, caller, () -> work.apply(clients.forReads()));
  }

  /**
   * Runs a call that executes EVM code. The queue's pre-offer simulations never wait behind users.
   */
  public <T> Mono<T> execute(Caller caller, Callable<T> work) {
    var isBeforeOffer = caller.name().equals(SimulationPurpose.OFFER.callerName());
    return run(isBeforeOffer ? offerSimulations : executions, caller, work);
  }

  /** Runs a bundle-planning simulation in its own queue, so it never waits behind other calls. */
  public <T> Mono<T> plan(Caller caller, Callable<T> work) {
    return run(plans, caller, work);
  }

  /**
   * Runs a user's call through a queue that is fair among callers. After a timeout the call fails,
   * but counts against the concurrency limit until the execution client finishes it.
   */
  private <T> Mono<T> run(FairCalls queue, Caller caller, Callable<T> work) {
    var started = Sinks.<Boolean>one();
    return queue
        .run(
            caller.name().value(),
            () -> {
              var _ = started.tryEmitValue(true);
              return work.call();
            })
        .timeout(
            started.asMono().delayElement(totalTimeout),
            Mono.error(
                () -> new UnavailableException("the execution client does not respond in time")));
  }

  /**
   * Forwards an allowlisted JSON-RPC method to an execution client, or fails with a {@link
   * JsonRpcException}. Allow a new method only if its work is bounded. For example, a gas cap does
   * not bound the work of {@code eth_createAccessList} or {@code eth_simulateV1}.
   */
  public Mono<JsonNode> forward(Caller caller, String method, ArrayNode parameters) {
    WorkLimits.apply(method, parameters);
    var first = parameters.path(0);
    Function<ExecutionClient, JsonNode> call =
        client -> client.read(method, parameters.values().toArray());
    return switch (method) {
      case "eth_getLogs" -> search(caller, first);
      case "eth_getFilterLogs" ->
          search(
              caller,
              filters
                  .criteriaOf(first)
                  .orElseThrow(() -> JsonRpcException.refused("filter not found")));
      case "eth_newFilter", "eth_newBlockFilter", "eth_newPendingTransactionFilter" ->
          open(caller, first, call);
      case "eth_getFilterChanges" ->
          run(
                  filters.collectsContent(first) ? filterChanges : reads,
                  caller,
                  () -> call.apply(clients.forReads()))
              .doOnNext(_ -> filters.polled(first));
      case "eth_getBlockReceipts" ->
          bySize(
              executions,
              clients::forExecution,
              caller,
              LargeResponses.key(method, parameters),
              call);
      case "eth_uninstallFilter" -> read(caller, call).doOnNext(_ -> filters.closed(first));
      case "eth_call",
          "eth_estimateGas",
          "eth_feeHistory",
          "eth_getProof",
          "eth_getStorageValues" ->
          execute(caller, () -> call.apply(clients.forExecution()));
      case "eth_fillTransaction" -> execute(caller, () -> fill(clients.forExecution(), first));
      // These methods can be expensive: they load a block's body or receipts, which may be huge.
      case "eth_getBlockByHash",
          "eth_getBlockByNumber",
          "eth_getBlockTransactionCountByHash",
          "eth_getBlockTransactionCountByNumber",
          "eth_getTransactionByHash",
          "eth_getTransactionByBlockHashAndIndex",
          "eth_getTransactionByBlockNumberAndIndex",
          "eth_getRawTransactionByHash",
          "eth_getRawTransactionByBlockHashAndIndex",
          "eth_getRawTransactionByBlockNumberAndIndex",
          "eth_getTransactionReceipt",
          "eth_getUncleByBlockHashAndIndex",
          "eth_getUncleByBlockNumberAndIndex",
          "eth_getUncleCountByBlockHash",
          "eth_getUncleCountByBlockNumber" ->
          namesPending(parameters)
              ? executeOnFirst(caller, call)
              : bySize(
                  lookups, clients::forReads, caller, LargeResponses.key(method, parameters), call);
      case "eth_getBalance", "eth_getCode", "eth_getStorageAt", "eth_getHeaderByNumber" ->
          namesPending(parameters) ? executeOnFirst(caller, call) : read(caller, call);
      case "eth_baseFee",
          "eth_blobBaseFee",
          "eth_blockNumber",
          "eth_capabilities",
          "eth_chainId",
          "eth_config",
          "eth_gasPrice",
          "eth_getHeaderByHash",
          "eth_getTransactionCount",
          "eth_maxPriorityFeePerGas",
          "eth_syncing",
          "net_listening",
          "net_peerCount",
          "net_version",
          "web3_clientVersion",
          "web3_sha3" ->
          read(caller, call);
      default ->
          extraMethods.contains(method)
              ? executeOnFirst(caller, call)
              : Mono.error(JsonRpcException.methodNotFound(method));
    };
  }

  /** Runs a user's {@link CrossingCheck} under the limits of {@code eth_call}. */
  public Mono<JsonNode> crosses(Caller caller, Address mailbox, ArrayNode parameters) {
    WorkLimits.apply("eth_call", parameters);
    return execute(
        caller,
        () ->
            BooleanNode.valueOf(
                CrossingCheck.crosses(clients.forExecution(), mailbox, parameters)));
  }

  /**
   * Returns the logs of a user's call on the latest block, under the limits of {@code eth_call}.
   */
  public Mono<JsonNode> logsOfCall(Caller caller, ArrayNode parameters) {
    WorkLimits.apply("eth_call", parameters);
    if (parameters.hasNonNull(1) && !parameters.get(1).asString("").equals("latest")) {
      throw JsonRpcException.invalidParams("invalid argument 1: the block must be latest");
    }
    return execute(
        caller,
        () -> {
          var response = parameters.arrayNode();
          for (var log : TracedCall.logsOnHead(clients.forExecution(), parameters)) {
            var entry = response.addObject().put("address", log.contract().toString());
            var topics = entry.put("data", log.data().toString()).putArray("topics");
            log.topics().forEach(topic -> topics.add(topic.toString()));
          }
          return response;
        });
  }

  /**
   * Runs a JSON-RPC read, but moves it to the queue for large reads if the same request last had a
   * large response. The check happens just before the read runs, so it also catches duplicates that
   * were queued before the first response arrived.
   */
  private Mono<JsonNode> bySize(
      FairCalls queue,
      Supplier<ExecutionClient> usual,
      Caller caller,
      String key,
      Function<ExecutionClient, JsonNode> call) {
    Function<ExecutionClient, JsonNode> measured =
        client -> large.measure(key, () -> call.apply(client));
    Callable<Mono<JsonNode>> task =
        () ->
            large.contains(key)
                ? run(largeReads, caller, () -> measured.apply(clients.forExecution()))
                : Mono.just(measured.apply(usual.get()));
    return run(queue, caller, task).flatMap(response -> response);
  }

  /**
   * Returns whether a call uses the block tag {@code pending}. Such a call is usually expensive,
   * because geth executes its mempool to build the pending block.
   */
  private static boolean namesPending(ArrayNode parameters) {
    return parameters.toString().contains("\"pending\"");
  }

  private Mono<JsonNode> executeOnFirst(Caller caller, Function<ExecutionClient, JsonNode> call) {
    return execute(caller, () -> call.apply(clients.forReads()));
  }

  /**
   * Serves {@code eth_fillTransaction}. It estimates the gas first, because the client's own
   * estimate would ignore our gas cap.
   */
  private static JsonNode fill(ExecutionClient client, JsonNode given) {
    if (!(given instanceof ObjectNode call)) {
      throw JsonRpcException.invalidParams("invalid argument 0: a call is an object");
    }
    if (WorkLimits.isAbsent(WorkLimits.field(call, "gas"))) {
      // Estimate gas without the nonce, which is too high while earlier transactions are pending.
      var estimate = call.arrayNode().add(call.deepCopy().without("nonce"));
      WorkLimits.apply("eth_estimateGas", estimate);
      call.set("gas", client.read("eth_estimateGas", estimate.get(0)));
    }
    return client.read("eth_fillTransaction", call);
  }

  private Mono<JsonNode> search(Caller caller, JsonNode criteria) {
    if (criteria.isMissingNode()) {
      throw JsonRpcException.invalidParams("missing value for required argument 0");
    }
    return execute(caller, () -> logs.search(clients.forExecution(), criteria));
  }

  /**
   * Creates a JSON-RPC filter unless the user has too many. The task that creates the filter also
   * counts it, so a user cannot evade the limit by disconnecting.
   */
  private Mono<JsonNode> open(
      Caller caller, JsonNode criteria, Function<ExecutionClient, JsonNode> call) {
    return read(
        caller,
        client -> {
          filters.requireCapacity(caller.name().value());
          var id = call.apply(client);
          filters.opened(caller.name().value(), id, criteria);
          return id;
        });
  }
}
