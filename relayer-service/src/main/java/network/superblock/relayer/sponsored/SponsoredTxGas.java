package network.superblock.relayer.sponsored;

import static java.util.Objects.requireNonNull;

import java.util.List;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.scp.LegBudget;
import org.jspecify.annotations.Nullable;

/**
 * The valid gas limits of a sponsored transaction. Its xT uses the same limit for each call on
 * another rollup. See docs/spec/xt.md, "Sponsored transactions".
 *
 * @param min the most gas that the transaction or any of those calls needs
 * @param recommended the highest of the queue's gas estimates, which include a margin
 * @param max the highest limit that fits each leg's gas budget and the sponsor's bound
 */
record SponsoredTxGas(long min, long recommended, long max) {

  /**
   * The highest gas limit of a sponsored transaction: a leg's limit, minus a reserve for the
   * relayer's own transaction in the same leg.
   */
  static final long HIGHEST = LegBudget.GAS_LIMITS - 100_000;

  /**
   * Derives a sponsored transaction's valid gas limits from the simulated legs of its xT. The
   * sponsored transaction must be the last one of the first leg.
   *
   * @param maxRemoteGas the sponsor's bound on the sum of the other rollups' gas limits, if any
   */
  static SponsoredTxGas of(List<PreparedLeg> legs, @Nullable Long maxRemoteGas) {
    var home = legs.getFirst();
    var min = home.results().getLast().gasUsed();
    long recommended = requireNonNull(home.transactions().getLast().gas());
    var remoteCalls = legs.stream().skip(1).mapToInt(leg -> leg.transactions().size()).sum();
    var max =
        maxRemoteGas == null ? HIGHEST : Math.min(HIGHEST, maxRemoteGas / Math.max(1, remoteCalls));
    for (var leg : legs.subList(1, legs.size())) {
      max = Math.min(max, LegBudget.GAS_LIMITS / leg.transactions().size());
      for (var i = 0; i < leg.transactions().size(); i++) {
        var call = leg.transactions().get(i);
        var spare = CallRouterContract.gasHeadroomOf(call.data()) + XtBinding.ENTRY_GAS;
        min = Math.max(min, leg.results().get(i).gasUsed() + spare);
        recommended = Math.max(recommended, requireNonNull(call.gas()));
      }
    }
    return new SponsoredTxGas(min, recommended, max);
  }

  /** Returns a valid gas limit for the sponsored transaction, or throws if there is none. */
  long estimate() {
    return require(Math.min(Math.max(recommended, min), max));
  }

  /** Returns the gas limit if valid for the sponsored transaction, or throws a JSON-RPC error. */
  long require(long limit) {
    if (min > max) {
      throw JsonRpcException.refused(
          "this call needs too much gas for a sponsored transaction; use an order or the SDK");
    }
    if (limit < min || limit > max) {
      throw JsonRpcException.refused(
          "the gas limit also counts on the other rollups, and is too %s there; use the estimate, or %d to %d"
              .formatted(limit < min ? "low" : "high", min, max));
    }
    return limit;
  }
}
