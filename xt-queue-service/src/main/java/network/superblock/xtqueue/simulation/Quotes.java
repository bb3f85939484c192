package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtQuote.AddedLeg;
import network.superblock.api.xt.XtQuote.QuotedCall;
import network.superblock.api.xt.XtQuote.QuotedGas;
import network.superblock.contracts.AppContracts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;

/**
 * Turns a simulation into a quote, and a quote back into legs. A quote comes from the client, so it
 * may be forged or outdated. Does no I/O. See docs/spec/queue.md, "Reusable quotes".
 */
final class Quotes {

  /** A leg whose gas and incoming messages are taken from a quote. */
  record QuotedLeg(UnsignedLeg leg, Round round, List<QuotedGas> gas) {

    /** Returns the leg as if it had been simulated in this block, without return data or logs. */
    MeasuredLeg in(AnnouncedBlock block) {
      var limits =
          IntStream.range(0, gas.size())
              .mapToObj(i -> {
                var call = leg.calls().get(i);
                return call.gas() == null ? gas.get(i).limit() : LegPreparation.ownGas(call);
              });
      var results =
          gas.stream().map(it -> new CallResult(it.used(), false, Bytes.EMPTY, List.of(), true));
      // Another sender or amount may need much less gas, and the tips must still be enough.
      var leastGas = gas.stream().mapToLong(QuotedGas::used).sum() / 2;
      return new MeasuredLeg(leg, round, block, limits.toList(), results.toList(), leastGas);
    }
  }

  private Quotes() {}

  /**
   * Returns the quote of a simulated xT; empty if it could not be reused safely. Only the last call
   * of the user's only leg may use the mailbox, because the added legs then fail if it stops doing
   * so. A view rules a quote out too, because its request contains the call's arguments. The last
   * call must also be that of the {@code Orders} whose minimum an added leg checks, because a quote
   * names that contract nowhere else.
   */
  static Optional<XtQuote> of(UnsignedXt xt, ServeLegs found, List<MeasuredLeg> legs) {
    var home = legs.getFirst();
    var calls = home.leg().calls();
    var added = legs.subList(1, legs.size());
    if (xt.legs().size() > 1
        || found.hasViews()
        || calls.stream().anyMatch(call -> call.to() == null || !call.authorizations().isEmpty())
        || home.results().stream().limit(calls.size() - 1).anyMatch(CallResult::usedMailbox)
        || added.stream().anyMatch(leg -> found.callersOf(leg.chain()).isEmpty())
        || added.stream()
            .flatMap(leg -> found.originOf(leg.chain()).stream())
            .anyMatch(origin -> !origin.orders().equals(calls.getLast().to()))) {
      return Optional.empty();
    }
    var quoted =
        IntStream.range(0, calls.size())
            .mapToObj(i ->
                QuotedCall.of(
                    requireNonNull(calls.get(i).to()), calls.get(i).input(), gasOf(home, i)));
    var served =
        added.stream()
            .map(leg ->
                new AddedLeg(
                    leg.chain(),
                    found.callersOf(leg.chain()),
                    found.originOf(leg.chain()).map(ServeLegs.Origin::chain).orElse(null),
                    inboxOf(leg),
                    gasOf(leg, 0)));
    var quote = new XtQuote(home.chain(), quoted.toList(), inboxOf(home), served.toList());
    return Optional.of(fitting(xt).map(earlier -> covering(quote, earlier)).orElse(quote));
  }

  private static QuotedGas gasOf(MeasuredLeg leg, int index) {
    var used = leg.results().get(index).gasUsed();
    return new QuotedGas(Math.max(leg.limits().get(index), used), used);
  }

  private static List<Integer> inboxOf(MeasuredLeg leg) {
    return leg.round().inbox().stream().map(MailboxMessage::size).toList();
  }

  /** Returns the quote that a request brings along, if the request's calls have its shape. */
  static Optional<XtQuote> fitting(UnsignedXt xt) {
    if (xt.serveFrom() == null || xt.legs().size() != 1) {
      return Optional.empty();
    }
    var leg = xt.legs().getFirst();
    return Optional.ofNullable(xt.quote())
        .filter(it -> it.chainId().equals(leg.chainId()) && it.calls().size() == leg.calls().size())
        .filter(it ->
            IntStream.range(0, it.calls().size())
                .allMatch(i -> it.calls().get(i).fits(leg.calls().get(i))));
  }

  /**
   * Widens a new quote so that it also covers the gas of an earlier one for the same calls. Senders
   * who need different amounts of gas could otherwise keep replacing each other's quote.
   */
  private static XtQuote covering(XtQuote quote, XtQuote earlier) {
    var calls = new ArrayList<QuotedCall>();
    for (var call : quote.calls()) {
      var gas = covering(call.gas(), earlier.calls().get(calls.size()).gas());
      calls.add(new QuotedCall(call.to(), call.selector(), call.size(), gas));
    }
    var added = new ArrayList<AddedLeg>();
    for (var leg : quote.addedLegs()) {
      var gas =
          earlier.addedLegs().stream()
              .filter(it -> it.chainId().equals(leg.chainId()))
              .map(AddedLeg::gas)
              .reduce(leg.gas(), Quotes::covering);
      added.add(new AddedLeg(leg.chainId(), leg.callers(), leg.origin(), leg.inbox(), gas));
    }
    return new XtQuote(quote.chainId(), calls, quote.inbox(), added);
  }

  private static QuotedGas covering(QuotedGas one, QuotedGas other) {
    return new QuotedGas(Math.max(one.limit(), other.limit()), Math.min(one.used(), other.used()));
  }

  /** Returns false if a quote's legs check a minimum, but its last call is not one of Orders. */
  static boolean namesItsOrders(XtQuote quote, Address mailbox) {
    return quote.addedLegs().stream().allMatch(leg -> leg.origin() == null)
        || AppContracts.withOrders(mailbox, quote.calls().getLast().to()).isPresent();
  }

  /** Returns the legs of a request whose calls have the shape of this quote. */
  static List<QuotedLeg> legsOf(UnsignedXt xt, XtQuote quote, Address mailbox) {
    var legs = new ArrayList<QuotedLeg>();
    var gas = quote.calls().stream().map(QuotedCall::gas).toList();
    legs.add(
        new QuotedLeg(xt.legs().getFirst(), round(quote, quote.chainId(), quote.inbox()), gas));
    for (var added : quote.addedLegs()) {
      var call =
          ServeLegs.serveCall(
              mailbox,
              requireNonNull(xt.serveFrom()),
              added.callers(),
              Optional.ofNullable(added.origin())
                  .map(chain -> new ServeLegs.Origin(chain, quote.calls().getLast().to())));
      legs.add(
          new QuotedLeg(
              new UnsignedLeg(added.chainId(), List.of(call)),
              round(quote, added.chainId(), added.inbox()),
              List.of(added.gas())));
    }
    return legs;
  }

  /** Builds a round with blank messages. Their delivery costs depend only on their sizes. */
  private static Round round(XtQuote quote, ChainId chain, List<Integer> inbox) {
    var partners = new TreeSet<>(List.of(quote.chainId()));
    quote.addedLegs().forEach(leg -> partners.add(leg.chainId()));
    partners.remove(chain);
    var header =
        new MailboxHeader(
            partners.first(), chain, Address.ZERO, Address.ZERO, Hash32.ZERO, Bytes.EMPTY);
    var messages = inbox.stream().map(size -> new MailboxMessage(header, Bytes.of(new byte[size])));
    return new Round(chain, partners, messages.toList(), false);
  }
}
