package network.superblock.sequencer.calls;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.security.Caller;
import network.superblock.service.simulation.SimulationPurpose;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Passes users' calls to the execution clients, within limits that leave the processor to block
 * building. Cheap reads never wait for executions. See docs/rollups/sequencer.md, "Limits".
 */
public final class PublicCalls {

  /** These need only the chain, so a second client can answer them. */
  private static final Set<String> EXECUTIONS =
      Set.of(
          "eth_call",
          "eth_estimateGas",
          "eth_createAccessList",
          "eth_simulateV1",
          "eth_fillTransaction",
          "eth_feeHistory",
          "eth_getProof",
          "eth_getStorageValues");

  private static final Pattern CHEAP =
      Pattern.compile(
          "(net|web3)_\\w+|eth_(chainId|blockNumber|gasPrice|maxPriorityFeePerGas|blobBaseFee|baseFee"
              + "|syncing|config|get(Balance|Code|StorageAt|TransactionCount|Header\\w+))");

  /** The client loads a block's body or receipts for these, and users choose their size. */
  private static final Pattern LOOKUPS =
      Pattern.compile(
          "eth_get((Raw)?Transaction(By\\w+|Receipt)|Block(By|Transaction)\\w+|Uncle\\w+)");

  private static final Duration SLOW = Duration.ofMillis(250);

  private final PublicClient clients;
  private final FairCalls reads = new FairCalls("public-read", 16, 4, SLOW);
  private final FairCalls lookups = new FairCalls("public-lookup", 2, 2, SLOW);
  private final FairCalls largeReads = FairCalls.paced("public-large-read", Duration.ZERO);
  private final FairCalls filterChanges = FairCalls.paced("public-filter", SLOW);
  private final LargeAnswers large = new LargeAnswers();
  private final Duration patience;
  private final FairCalls executions;
  private final FairCalls offerSimulations;
  private final OpenFilters filters;
  private final LogSearch logs;

  /**
   * Sets the limits up.
   *
   * @param timeout limits a search for logs. A call that runs twice as long fails for its caller
   */
  public PublicCalls(PublicClient clients, InstantSource clock, Duration timeout) {
    this.clients = clients;
    this.patience = timeout.multipliedBy(2);
    var atATime = clients.hasSecondClient() ? 4 : 1;
    this.executions = new FairCalls("public-execution", atATime, Math.ceilDiv(atATime, 2), SLOW);
    this.offerSimulations =
        new FairCalls("offer-simulation", atATime, atATime, ChronoUnit.FOREVER.getDuration());
    this.filters = new OpenFilters(clock);
    this.logs = new LogSearch(clock, timeout);
  }

  /** Runs cheap work on the client that has the mempool. */
  public <T> Mono<T> read(Caller caller, Function<ExecutionClient, T> work) {
    return run(reads, caller, () -> work.apply(clients.forReads()));
  }

  /** Runs a read whose size users choose on the client that has the mempool. */
  public <T> Mono<T> lookUp(Caller caller, Function<ExecutionClient, T> work) {
    return run(lookups, caller, () -> work.apply(clients.forReads()));
  }

  /** Runs work that executes code. The queue's simulations before an offer wait for no user. */
  public <T> Mono<T> execute(Caller caller, Callable<T> work) {
    var isBeforeOffer = caller.name().equals(SimulationPurpose.OFFER.callerName());
    return run(isBeforeOffer ? offerSimulations : executions, caller, work);
  }

  /** A late call fails for its caller, but keeps its place while the client works on it. */
  private <T> Mono<T> run(FairCalls queue, Caller caller, Callable<T> work) {
    var started = Sinks.<Boolean>one();
    return queue
        .run(
            caller.name(),
            () -> {
              var _ = started.tryEmitValue(true);
              return work.call();
            })
        .timeout(
            started.asMono().delayElement(patience),
            Mono.error(
                () -> new UnavailableException("the execution client does not answer in time")));
  }

  /** Gives a client's result for a call, or fails with a {@link JsonRpcException}. */
  public Mono<JsonNode> forward(Caller caller, String method, ArrayNode parameters) {
    GasCap.apply(method, parameters);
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
      case "eth_newFilter" -> open(caller, first, call);
      case "eth_newBlockFilter", "eth_newPendingTransactionFilter" -> open(caller, first, call);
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
              LargeAnswers.key(method, parameters),
              call);
      case "eth_uninstallFilter" -> read(caller, call).doOnNext(_ -> filters.closed(first));
      default -> {
        if (EXECUTIONS.contains(method)) {
          yield execute(caller, () -> call.apply(clients.forExecution()));
        }
        if (LOOKUPS.matcher(method).matches() && !namesPending(parameters)) {
          yield bySize(
              lookups, clients::forReads, caller, LargeAnswers.key(method, parameters), call);
        }
        yield isCheap(method, parameters)
            ? read(caller, call)
            : execute(caller, () -> call.apply(clients.forReads()));
      }
    };
  }

  /** Asks for the size in the read's own turn, since an earlier read may just have learned it. */
  private Mono<JsonNode> bySize(
      FairCalls queue,
      Supplier<ExecutionClient> usual,
      Caller caller,
      String key,
      Function<ExecutionClient, JsonNode> call) {
    Function<ExecutionClient, JsonNode> measured =
        client -> large.measure(key, () -> call.apply(client));
    Callable<Mono<JsonNode>> turn =
        () ->
            large.contains(key)
                ? run(largeReads, caller, () -> measured.apply(clients.forExecution()))
                : Mono.just(measured.apply(usual.get()));
    return run(queue, caller, turn).flatMap(answer -> answer);
  }

  private static boolean namesPending(ArrayNode parameters) {
    return parameters.toString().contains("\"pending\"");
  }

  /** Geth executes its mempool to make the pending block. It knows a pending nonce without that. */
  private static boolean isCheap(String method, ArrayNode parameters) {
    return CHEAP.matcher(method).matches()
        && (method.equals("eth_getTransactionCount") || !namesPending(parameters));
  }

  private Mono<JsonNode> search(Caller caller, JsonNode criteria) {
    if (criteria.isMissingNode()) {
      throw JsonRpcException.invalidParams("missing value for required argument 0");
    }
    return execute(caller, () -> logs.search(clients.forExecution(), criteria));
  }

  /** The filter is counted inside the call, so it also counts if its caller hangs up. */
  private Mono<JsonNode> open(
      Caller caller, JsonNode criteria, Function<ExecutionClient, JsonNode> call) {
    return read(
        caller,
        client -> {
          filters.requireRoom(caller.name(), criteria);
          var id = call.apply(client);
          filters.opened(caller.name(), id, criteria);
          return id;
        });
  }
}
