package network.superblock.clients.simulation;

import java.util.Map;
import java.util.stream.Stream;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.scp.LegBudget;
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
    // Geth cannot trace on the pending block.
    var isLatest = !parameters.hasNonNull(1) || parameters.get(1).toString().contains("pending");
    var call = new TracedCall(client, parameters, isLatest ? "latest" : parameters.get(1));
    var selectors = Tracers.callsBySelector(call.selectors());
    return Stream.of(
            watch(mailbox, MailboxView.WRITE),
            watch(mailbox, MailboxView.READ),
            watch(CallRouterContract.address(mailbox), CallRouterContract.LOOK_UP))
        .filter(watch -> selectors.containsKey(watch.selector()))
        .map(watch -> Tracers.watched(() -> call.trace(Tracers.script(watch), Map.of())))
        .anyMatch(result -> !(result instanceof CallWatch.NoFailure));
  }

  private static CallWatch watch(Address contract, Bytes selector) {
    return new CallWatch(contract, selector, LegBudget.CALLS, LegBudget.BYTES);
  }
}
