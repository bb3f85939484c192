package network.superblock.clients.simulation;

import java.util.List;
import java.util.Set;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.service.simulation.SimulateLegRequest.Call;

/**
 * Finds the calls at a leg's start that only prepare its last call, so that the leg needs no trace.
 * See docs/spec/queue.md, "Solo simulation".
 */
public final class SetupCalls {

  /** The most setup calls of an untraced leg. */
  static final int MAX = 2;

  /** The gas of a setup call. A call that needs half of its gas is traced instead. */
  private static final long GAS = 250_000;

  private static final long GAS_TO_OPEN = 2 * GAS;

  /** The selectors of ERC-20's {@code transfer} and {@code approve}. */
  private static final Set<Bytes> TOKEN_SELECTORS =
      Set.of(Bytes.fromHex("a9059cbb"), Bytes.fromHex("095ea7b3"));

  private SetupCalls() {}

  /**
   * Counts the leading calls that move or approve tokens, or open an order in the network's own
   * {@code Orders}. The leg's last call never counts.
   */
  public static int countWithoutReads(List<Call> calls, Address mailbox) {
    return (int)
        calls.stream()
            .limit(Math.max(0, calls.size() - 1))
            .takeWhile(it -> isTokenCall(it) || opensOrder(it, mailbox))
            .count();
  }

  /**
   * Returns the gas for each of these calls, and for a first one that reads the results of views.
   */
  static List<Long> gasOfAll(List<Call> calls, Address mailbox) {
    var views =
        calls.size() > 1 && CallRouterContract.isReadViewResults(calls.getFirst().data()) ? 1 : 0;
    return calls.stream()
        .limit(views + (long) countWithoutReads(calls.subList(views, calls.size()), mailbox))
        .map(it -> opensOrder(it, mailbox) ? GAS_TO_OPEN : GAS)
        .toList();
  }

  private static boolean isTokenCall(Call call) {
    return call.to().isPresent()
        && call.value().equals(Wei.ZERO)
        && call.data().size() >= 68
        && TOKEN_SELECTORS.contains(call.data().slice(0, 4));
  }

  private static boolean opensOrder(Call call, Address mailbox) {
    return OrdersContract.isOpen(call.data())
        && call.to().flatMap(it -> AppContracts.withOrders(mailbox, it)).isPresent();
  }
}
