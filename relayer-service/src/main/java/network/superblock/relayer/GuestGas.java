package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.util.List;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.scp.LegBudget;

/**
 * The gas limits with which a call can cross. A guest's limit is also that of each call on the
 * other rollups. See docs/spec/xt.md, "Guests".
 *
 * @param least what the hungriest of those calls and the guest needs
 * @param wanted the same with the queue's margin
 * @param most what still fits each leg's budget
 */
record GuestGas(long least, long wanted, long most) {

  /** No guest may have more. It leaves room for the relayer's {@code serve([])} at home. */
  static final long HIGHEST = LegBudget.GAS_LIMITS - 100_000;

  /** Reads a quote, in which the guest is the last transaction of the first leg. */
  static GuestGas of(List<PreparedLeg> legs) {
    var home = legs.getFirst();
    var least = home.results().getLast().gasUsed();
    long wanted = requireNonNull(home.transactions().getLast().gas());
    var most = HIGHEST;
    for (var leg : legs.subList(1, legs.size())) {
      most = Math.min(most, LegBudget.GAS_LIMITS / leg.transactions().size());
      for (var i = 0; i < leg.transactions().size(); i++) {
        var call = leg.transactions().get(i);
        var spare = CallRouterContract.spareGasOf(call.data()) + XtBinding.ENTRY_GAS;
        least = Math.max(least, leg.results().get(i).gasUsed() + spare);
        wanted = Math.max(wanted, requireNonNull(call.gas()));
      }
    }
    return new GuestGas(least, wanted, most);
  }

  /** Returns a limit that {@link #require} accepts, or refuses the call. */
  long estimate() {
    return require(Math.min(Math.max(wanted, least), most));
  }

  /**
   * Returns a guest's limit, or refuses it with a {@link JsonRpcException} that says what to do.
   */
  long require(long limit) {
    if (least > most) {
      throw JsonRpcException.refused(
          "this call needs too much gas to cross as a plain transaction; use an order or the SDK");
    }
    if (limit < least || limit > most) {
      throw JsonRpcException.refused(
          "the gas limit also counts on the other rollups, and is too %s there; use the estimate"
              .formatted(limit < least ? "low" : "high"));
    }
    return limit;
  }
}
