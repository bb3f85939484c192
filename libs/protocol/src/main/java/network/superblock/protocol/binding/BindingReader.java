package network.superblock.protocol.binding;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;
import network.superblock.ethereum.transaction.TransactionDecoding.Malformed;
import network.superblock.ethereum.transaction.TransactionDecoding.WrongChain;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck.Bound;
import network.superblock.protocol.binding.BindingCheck.BoundLeg;
import network.superblock.protocol.binding.BindingCheck.Fault;
import network.superblock.protocol.binding.BindingCheck.Refused;
import network.superblock.protocol.message.XtRequest;

/**
 * Extracts the binding from a signed xT. It takes the last entry of each access list instead of
 * searching for the mailbox's address, because a sequencer knows only its own rollup's mailbox.
 */
final class BindingReader {

  private static final BigInteger LAST_DEADLINE =
      BigInteger.valueOf(XtBinding.LAST_DEADLINE.getEpochSecond());

  private BindingReader() {}

  static BindingCheck read(NetworkId network, XtRequest xt) {
    var legs = new ArrayList<BoundLeg>();
    for (var leg : xt.transactions()) {
      var chain = leg.chain();
      var decoder = new TransactionDecoder(chain);
      var decoded = new ArrayList<SignedTransaction>();
      for (var raw : leg.transactions()) {
        var index = decoded.size();
        switch (decoder.decode(raw)) {
          case Decoded(var signed) -> decoded.add(signed);
          case WrongChain wrong -> {
            var text = " is signed for chain " + wrong.signedFor();
            return refused(Fault.WRONG_CHAIN, chain, index, text);
          }
          case Malformed(var message) -> {
            return refused(Fault.MALFORMED, chain, index, ": " + message);
          }
        }
      }
      var entries = decoded.getFirst().body().accessList();
      var mailbox = entries.isEmpty() ? Address.ZERO : entries.getLast().account();
      legs.add(new BoundLeg(chain, mailbox, decoded));
    }
    return bind(network, legs);
  }

  private static BindingCheck bind(NetworkId network, List<BoundLeg> legs) {
    var parts = new ArrayList<XtBinding.Part>();
    for (var leg : legs) {
      for (var i = 0; i < leg.bound().size(); i++) {
        var signed = leg.transactions().get(i);
        var formatError = formatErrorOf(signed.body(), leg.mailbox());
        if (formatError.isPresent()) {
          return refused(Fault.UNBOUND, leg.chain(), i, formatError.get());
        }
        var entries = signed.body().accessList();
        var body = signed.body().withAccessList(entries.subList(0, entries.size() - 1));
        parts.add(new XtBinding.Unsigned(leg.chain(), signed.sender(), body));
      }
      if (SponsoredTxForm.isHome(leg)) {
        var sponsoredTx = leg.transactions().getLast();
        parts.add(new XtBinding.SponsoredTx(leg.chain(), sponsoredTx.sender(), sponsoredTx.hash()));
      }
    }
    var seconds = deadlineIn(entryOf(legs.getFirst().transactions().getFirst()));
    var binding = XtBinding.of(network, Instant.ofEpochSecond(seconds.longValue()), parts);
    for (var leg : legs) {
      var expected = binding.entry(leg.mailbox());
      for (var i = 0; i < leg.bound().size(); i++) {
        if (!entryOf(leg.transactions().get(i)).equals(expected)) {
          return refused(
              Fault.UNBOUND,
              leg.chain(),
              i,
              " is bound to another xT: on network %s and with the deadline %s, this one has the binding hash %s"
                  .formatted(network, seconds, binding.hash()));
        }
      }
    }
    var home = legs.stream().filter(SponsoredTxForm::isHome).findFirst();
    return home.<BindingCheck>flatMap(it -> SponsoredTxForm.refusalOf(it, legs))
        .orElseGet(() ->
            new Bound(
                binding,
                legs,
                home.map(it -> new BindingCheck.Home(it.chain(), SponsoredTxForm.routerOf(it)))));
  }

  /** Returns why a transaction's access list has no well-formed binding, if it has none. */
  private static Optional<String> formatErrorOf(Transaction body, Address mailbox) {
    if (body.type() == Transaction.Type.LEGACY) {
      return Optional.of(" is a legacy transaction, which cannot carry the xT's binding");
    }
    var entries = body.accessList();
    if (entries.isEmpty()
        || entries.getLast().storageKeys().size() != 2
        || !entries.getLast().account().equals(mailbox)) {
      return Optional.of(
          " lacks the xT's binding: its access list must end with an entry for the mailbox with two"
              + " keys, the binding hash and the deadline");
    }
    if (entries.stream().filter(entry -> entry.account().equals(mailbox)).count() > 1) {
      return Optional.of(" names the mailbox more than once in its access list");
    }
    if (deadlineIn(entries.getLast()).compareTo(LAST_DEADLINE) > 0) {
      return Optional.of(" has no deadline: its entry's second key must be a Unix time in seconds");
    }
    return Optional.empty();
  }

  private static AccessListEntry entryOf(SignedTransaction signed) {
    return signed.body().accessList().getLast();
  }

  private static BigInteger deadlineIn(AccessListEntry entry) {
    return new BigInteger(1, entry.storageKeys().get(1).toArray());
  }

  static Refused wrongMailbox(ChainId chain, Address named, Address mailbox) {
    var text = " carries the binding under " + named + ", but the rollup's mailbox is " + mailbox;
    return refused(Fault.UNBOUND, chain, 0, text);
  }

  static Refused wrongRouter(BindingCheck.Home home, Address router) {
    return refused(
        Fault.UNBOUND,
        home.chain(),
        0,
        " accompanies a sponsored transaction, so it must call the router " + router);
  }

  static Refused refused(Fault fault, ChainId chain, int index, String text) {
    return new Refused(fault, chain, index, "Transaction " + index + " of chain " + chain + text);
  }
}
