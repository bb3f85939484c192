package network.superblock.relayer.orders;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtQuote.AddedLeg;
import network.superblock.api.xt.XtQuote.QuotedCall;
import network.superblock.api.xt.XtQuote.QuotedGas;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.scp.LegBudget;

/** The gas that an order needs beyond the steps that its quote can simulate without a signature. */
public final class OrderGas {

  /**
   * The extra gas on the rollup where an order starts: for the Permit2 transfer, the fee payment,
   * the check of the minimum output, and the setup for a first-time user.
   */
  public static final long AT_HOME = 200_000;

  /** The extra gas on another rollup, for checking there that the user has received the minimum. */
  public static final long ELSEWHERE = 90_000;

  /** The part of {@link #AT_HOME} that a simulated fill may lack: a real fee, and the minimum. */
  public static final long AFTER_FILL = 100_000;

  /** The sizes of the messages that {@code Orders} sends to the rollup that checks a minimum. */
  private static final List<Integer> MINIMUM_MESSAGES = List.of(96, 0);

  private OrderGas() {}

  /**
   * Converts the quote that an order carries, which is that of its steps, into a quote for its
   * execution. Returns empty if the order has none that fits, or if it would exceed a leg's limits.
   */
  static Optional<XtQuote> quoteOf(SignedOrder signed, Address orders) {
    var steps = signed.quote();
    var order = signed.order();
    if (steps == null
        || !steps.chainId().equals(signed.chainId())
        || !steps.calls().getLast().fits(UnsignedCall.of(orders, order.app(), order.data()))) {
      return Optional.empty();
    }
    var legs = new ArrayList<>(steps.addedLegs());
    if (order.receiveAtLeast().signum() > 0 && !order.receiveChainId().equals(signed.chainId())) {
      var at = legs.stream().map(AddedLeg::chainId).toList().indexOf(order.receiveChainId());
      if (at < 0 || !canCheckMinimum(legs.get(at))) {
        return Optional.empty();
      }
      legs.set(at, checkingMinimum(legs.get(at), signed.chainId()));
    }
    var limit = AT_HOME + steps.calls().stream().mapToLong(it -> it.gas().limit()).sum();
    var used = steps.calls().stream().mapToLong(it -> it.gas().used()).sum();
    if (!fitsALeg(limit)) {
      return Optional.empty();
    }
    var execution = QuotedCall.of(orders, signed.execution(), new QuotedGas(limit, used));
    var quote = new XtQuote(steps.chainId(), List.of(execution), steps.inbox(), legs);
    return Optional.of(order.fee().signum() == 0 ? quote : withQuotedTips(quote));
  }

  /**
   * Lowers a quote's tips to those from which the order's fee was computed. They suffice for two
   * thirds of the gas used, whereas the queue reuses a quote with tips for half of it.
   */
  private static XtQuote withQuotedTips(XtQuote quote) {
    UnaryOperator<QuotedGas> raise =
        gas -> new QuotedGas(gas.limit(), Math.min(gas.limit(), gas.used() * 4 / 3));
    var calls =
        quote.calls().stream()
            .map(it -> new QuotedCall(it.to(), it.selector(), it.size(), raise.apply(it.gas())));
    var legs =
        quote.addedLegs().stream()
            .map(it ->
                new AddedLeg(
                    it.chainId(), it.callers(), it.origin(), it.inbox(), raise.apply(it.gas())));
    return new XtQuote(quote.chainId(), calls.toList(), quote.inbox(), legs.toList());
  }

  private static boolean canCheckMinimum(AddedLeg leg) {
    var inbox = inboxWithMinimum(leg);
    return fitsALeg(leg.gas().limit() + ELSEWHERE)
        && inbox.size() <= InboxLimits.MAX_MESSAGES
        && inbox.stream().mapToInt(size -> size).sum() <= InboxLimits.MAX_BYTES;
  }

  private static AddedLeg checkingMinimum(AddedLeg leg, ChainId origin) {
    var gas = new QuotedGas(leg.gas().limit() + ELSEWHERE, leg.gas().used());
    return new AddedLeg(leg.chainId(), leg.callers(), origin, inboxWithMinimum(leg), gas);
  }

  private static List<Integer> inboxWithMinimum(AddedLeg leg) {
    return Stream.concat(leg.inbox().stream(), MINIMUM_MESSAGES.stream()).toList();
  }

  private static boolean fitsALeg(long gas) {
    return gas + XtBinding.ENTRY_GAS <= LegBudget.GAS_LIMITS;
  }
}
