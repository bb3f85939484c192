package network.superblock.clients.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.anvil.AnvilClient;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.scp.LegBudget;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Finds out whether a call outside an xT tries to reach another rollup. It uses traces, so it does
 * not matter what the called contracts make of the mailbox's revert.
 */
public final class CrossingCheck {

  private CrossingCheck() {}

  /**
   * Traces a call. Most calls need only one trace, which counts their selectors. A call that is too
   * large for the second trace counts as crossing.
   *
   * @param parameters those of {@code eth_call}, with a bounded gas limit
   */
  public static boolean crosses(ExecutionClient client, Address mailbox, ArrayNode parameters) {
    var dialect =
        client instanceof AnvilClient
            ? BlockSimulation.Dialect.ANVIL
            : BlockSimulation.Dialect.GETH;
    var selectors = Tracers.callsBySelector(trace(client, parameters, dialect.selectorsTracer()));
    return Stream.of(
            watch(mailbox, MailboxView.WRITE),
            watch(mailbox, MailboxView.READ),
            watch(CallRouterContract.address(mailbox), CallRouterContract.LOOK_UP))
        .filter(watch -> selectors.containsKey(watch.selector()))
        .map(watch -> Tracers.watched(() -> trace(client, parameters, Tracers.script(watch))))
        .anyMatch(result -> !(result instanceof CallWatch.NoFailure));
  }

  private static CallWatch watch(Address contract, Bytes selector) {
    return new CallWatch(contract, selector, LegBudget.CALLS, LegBudget.BYTES);
  }

  private static JsonNode trace(ExecutionClient client, ArrayNode parameters, String tracer) {
    var options = new HashMap<>(Tracers.options(tracer, Map.of()));
    // Geth would otherwise execute old blocks again to rebuild a state that it lacks.
    options.put("reexec", 0);
    if (parameters.hasNonNull(2)) {
      options.put("stateOverrides", parameters.get(2));
    }
    if (parameters.hasNonNull(3)) {
      options.put("blockOverrides", parameters.get(3));
    }
    // Geth cannot trace on the pending block.
    var isLatest = !parameters.hasNonNull(1) || parameters.get(1).toString().contains("pending");
    return client.read(
        "debug_traceCall", parameters.get(0), isLatest ? "latest" : parameters.get(1), options);
  }
}
