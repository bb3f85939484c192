package network.superblock.clients.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.anvil.AnvilClient;
import network.superblock.clients.execution.rpc.BlockSimulation.Dialect;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.scp.LegBudget;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Traces a user's call outside an xT.
 *
 * @param parameters those of {@code eth_call}, with a bounded gas limit
 * @param block the block on whose state the call runs
 */
public record TracedCall(ExecutionClient client, ArrayNode parameters, Object block) {

  /**
   * Lists the logs that a call would emit on the client's head; none if it reverts.
   *
   * @throws JsonRpcException if its inner calls pass more data than those of a traced leg may
   */
  public static List<ContractLog> logsOnHead(ExecutionClient client, ArrayNode parameters) {
    // Both traces need the same state, or the second could copy calldata that the first did not
    // see.
    var call = new TracedCall(client, parameters, client.head().ref().hash().toString());
    if (Tracers.inputBytes(call.selectors()) > LegBudget.BYTES) {
      throw JsonRpcException.refused(
          "the call passes more than %d bytes to its inner calls".formatted(LegBudget.BYTES));
    }
    return Tracers.logsOf(call.trace(Tracers.OUTCOME, Tracers.WITH_LOGS));
  }

  /** Counts the inner calls by selector and calldata size, without copying their calldata. */
  JsonNode selectors() {
    var dialect = client instanceof AnvilClient ? Dialect.ANVIL : Dialect.GETH;
    return trace(dialect.selectorsTracer(), Map.of());
  }

  JsonNode trace(String tracer, Map<String, ?> configuration) {
    var options = new HashMap<>(Tracers.options(tracer, configuration));
    // Geth would otherwise execute old blocks again to rebuild a state that it lacks.
    options.put("reexec", 0);
    if (parameters.hasNonNull(2)) {
      options.put("stateOverrides", parameters.get(2));
    }
    if (parameters.hasNonNull(3)) {
      options.put("blockOverrides", parameters.get(3));
    }
    return client.read("debug_traceCall", parameters.get(0), block, options);
  }
}
