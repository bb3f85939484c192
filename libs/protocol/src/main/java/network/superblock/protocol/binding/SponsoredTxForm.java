package network.superblock.protocol.binding;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.BindingCheck.BoundLeg;
import network.superblock.protocol.binding.BindingCheck.Fault;
import network.superblock.protocol.binding.BindingCheck.Refused;

/**
 * The required format of an xT that wraps a sponsored transaction (a wallet's ordinary
 * transaction). The user has not signed the transactions that the sponsor adds, so those may only
 * carry out the cross-rollup calls that the user's transaction makes. See docs/spec/xt.md,
 * "Sponsored transactions".
 */
public final class SponsoredTxForm {

  /** A sponsored transaction is the second and last transaction of its leg. */
  public static final int INDEX = 1;

  private static final Bytes SERVE = selector("serve(uint256[])");
  private static final Bytes READ_VIEW_RESULTS = selector("readViewResults(bytes[])");
  private static final Bytes RUN_VIEWS = selector("runViews(uint256,bytes[])");

  private SponsoredTxForm() {}

  /** Returns whether a transaction can be sponsored on a rollup with this mailbox. */
  public static boolean mayBeSponsored(Transaction body, Address mailbox) {
    return body.accessList().stream().noneMatch(entry -> entry.account().equals(mailbox));
  }

  /** Returns a valid leg's transactions, omitting the sponsored transaction if there is one. */
  public static List<Bytes> withoutSponsoredTx(List<Bytes> leg) {
    return hasSponsoredTx(leg) ? leg.subList(0, INDEX) : leg;
  }

  /** Returns whether a valid leg ends with a sponsored transaction. */
  public static boolean hasSponsoredTx(List<Bytes> leg) {
    return leg.size() == INDEX + 1
        && !lastEntryOf(leg.getFirst()).equals(lastEntryOf(leg.getLast()));
  }

  private static Optional<AccessListEntry> lastEntryOf(Bytes raw) {
    return TransactionDecoder.accessListOf(raw).filter(all -> !all.isEmpty()).map(List::getLast);
  }

  /**
   * Returns whether this is the leg that holds an xT's sponsored transaction. Such a leg has two
   * transactions: the sponsor's call to the router contract, and then the user's transaction.
   */
  static boolean isHome(BoundLeg leg) {
    var first = leg.transactions().getFirst().body().data();
    return leg.transactions().size() == INDEX + 1
        && (first.equals(serve(0, Bytes.EMPTY)) || calls(READ_VIEW_RESULTS, first))
        && mayBeSponsored(leg.transactions().getLast().body(), leg.mailbox());
  }

  /** Returns the address that the sponsor's first transaction calls, supposedly the router. */
  static Address routerOf(BoundLeg home) {
    return home.transactions().getFirst().body().recipient().orElse(Address.ZERO);
  }

  /**
   * Checks the transactions that a sponsor added to a user's transaction to form an xT. Returns an
   * error if one of them is not a permitted call to the router contract.
   */
  static Optional<Refused> refusalOf(BoundLeg home, List<BoundLeg> legs) {
    var gas = home.transactions().getLast().body().gasLimit();
    for (var leg : legs) {
      var isHome = leg.chain().equals(home.chain());
      var count = isHome ? INDEX : leg.transactions().size();
      for (var i = 0; i < count; i++) {
        var body = leg.transactions().get(i).body();
        if (!isPlainCallOf(routerOf(home), body)) {
          return refused(
              leg,
              i,
              "call the router, with type 2, no value, and only the binding in its access list");
        }
        var runsViews = i == 0 && calls(RUN_VIEWS, body.data());
        if (!isHome && !runsViews && !(i == count - 1 && servesOneRollup(body.data()))) {
          return refused(leg, i, "be a first runViews, or a last serve that names only one rollup");
        }
        if (!isHome && body.gasLimit() != gas) {
          return refused(leg, i, "have the sponsored transaction's gas limit of " + gas);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isPlainCallOf(Address router, Transaction body) {
    return body.type() == Transaction.Type.DYNAMIC_FEE
        && body.recipient().equals(Optional.of(router))
        && body.value().equals(Wei.ZERO)
        && body.accessList().size() == 1;
  }

  /**
   * Returns whether the calldata is a call to the router's {@code serve} function with exactly one
   * source rollup. Only the canonical ABI encoding is accepted, because a crafted encoding could
   * hide further rollups.
   */
  public static boolean servesOneRollup(Bytes input) {
    var count = input.size() / AbiWord.SIZE - 2;
    return count > 0
        && input.equals(serve(count, input.slice(input.size() - AbiWord.SIZE, input.size())));
  }

  private static Bytes serve(int count, Bytes caller) {
    return SERVE
        .concat(AbiWord.of(AbiWord.SIZE).bytes())
        .concat(AbiWord.of(count).bytes())
        .concat(Bytes.fromHex(caller.toHex().repeat(count)));
  }

  private static boolean calls(Bytes selector, Bytes input) {
    return input.size() >= selector.size() && input.slice(0, selector.size()).equals(selector);
  }

  private static Bytes selector(String signature) {
    return Bytes.of(Keccak256.hash(signature.getBytes(US_ASCII))).slice(0, 4);
  }

  private static Optional<Refused> refused(BoundLeg leg, int index, String requirement) {
    return Optional.of(
        BindingReader.refused(
            Fault.UNBOUND,
            leg.chain(),
            index,
            " accompanies a sponsored transaction, so it must " + requirement));
  }
}
