package network.superblock.sequencer.calls;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.security.Caller;
import network.superblock.service.simulation.SimulationPurpose;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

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
          "eth_getStorageValues",
          "eth_getBlockReceipts");

  private static final Pattern CHEAP =
      Pattern.compile(
          "(net|web3)_\\w+|eth_(chainId|blockNumber|gasPrice|maxPriorityFeePerGas|blobBaseFee|baseFee"
              + "|syncing|config|get(Balance|Code|StorageAt|(Raw)?Transaction\\w+|Header\\w+"
              + "|Block(By|Transaction)\\w+|Uncle\\w+))");

  private static final Duration SLOW = Duration.ofMillis(250);

  private final PublicClient clients;
  private final FairCalls reads = new FairCalls("public-read", 16, 4, SLOW);
  private final FairCalls executions;
  private final FairCalls offerSimulations;
  private final OpenFilters filters;
  private final LogSearch logs;

  /**
   * Sets the limits up.
   *
   * @param timeout limits a search for logs
   */
  public PublicCalls(PublicClient clients, InstantSource clock, Duration timeout) {
    this.clients = clients;
    var atATime = clients.hasSecondClient() ? 4 : 1;
    this.executions = new FairCalls("public-execution", atATime, Math.ceilDiv(atATime, 2), SLOW);
    this.offerSimulations =
        new FairCalls("offer-simulation", atATime, atATime, ChronoUnit.FOREVER.getDuration());
    this.filters = new OpenFilters(clock);
    this.logs = new LogSearch(clock, timeout);
  }

  /** Runs cheap work on the client that has the mempool. */
  public <T> Mono<T> read(Caller caller, Function<ExecutionClient, T> work) {
    return reads.run(caller.name(), () -> work.apply(clients.forReads()));
  }

  /** Runs work that executes code. The queue's simulations before an offer wait for no user. */
  public <T> Mono<T> execute(Caller caller, Callable<T> work) {
    var isBeforeOffer = caller.name().equals(SimulationPurpose.OFFER.callerName());
    return (isBeforeOffer ? offerSimulations : executions).run(caller.name(), work);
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
      case "eth_newBlockFilter", "eth_newPendingTransactionFilter" ->
          open(caller, JsonNodeFactory.instance.nullNode(), call);
      case "eth_getFilterChanges" -> read(caller, call).doOnNext(_ -> filters.polled(first));
      case "eth_uninstallFilter" -> read(caller, call).doOnNext(_ -> filters.closed(first));
      default -> {
        if (EXECUTIONS.contains(method)) {
          yield execute(caller, () -> call.apply(clients.forExecution()));
        }
        yield isCheap(method, parameters)
            ? read(caller, call)
            : execute(caller, () -> call.apply(clients.forReads()));
      }
    };
  }

  /** Geth executes its mempool to make the pending block. It knows a pending nonce without that. */
  private static boolean isCheap(String method, ArrayNode parameters) {
    return CHEAP.matcher(method).matches()
        && (method.equals("eth_getTransactionCount")
            || !parameters.toString().contains("\"pending\""));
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
