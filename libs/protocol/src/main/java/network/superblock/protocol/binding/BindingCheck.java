package network.superblock.protocol.binding;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.XtRequest;

/** The result of checking that all transactions of an xT carry the same, correct binding. */
public sealed interface BindingCheck {

  /**
   * Checks that every transaction of an xT carries the correct binding, at the cost of one
   * signature recovery each. Never throws. The caller must still check the deadline and the mailbox
   * addresses ({@link Bound#checkAddresses}).
   */
  static BindingCheck of(NetworkId network, XtRequest xt) {
    return BindingReader.read(network, xt);
  }

  /**
   * The xT passed the binding check: each transaction's signature covers the whole xT. Only a
   * sponsored transaction is exempt.
   *
   * @param legs the decoded legs, in the order in which the xT lists them
   * @param home the rollup that runs the xT's sponsored transaction, if it has one
   */
  record Bound(XtBinding binding, List<BoundLeg> legs, Optional<Home> home)
      implements BindingCheck {

    public Bound {
      legs = List.copyOf(legs);
    }

    /**
     * Returns the distinct senders of the xT's transactions in sorted order, not counting the
     * sender of a sponsored transaction.
     */
    public List<Address> signers() {
      var all = legs.stream().flatMap(leg -> leg.bound().stream());
      return all.map(SignedTransaction::sender).distinct().sorted().toList();
    }

    /**
     * Checks that the xT uses a rollup's real contract addresses. The access list entries that
     * carry the binding must name the mailbox, and a sponsor's transactions must call the router.
     */
    public Optional<Refused> checkAddresses(ChainId chain, Address mailbox, Address router) {
      return legs.stream()
          .filter(leg -> leg.chain().equals(chain) && !leg.mailbox().equals(mailbox))
          .findFirst()
          .map(leg -> BindingReader.wrongMailbox(chain, leg.mailbox(), mailbox))
          .or(() ->
              home.filter(it -> !it.router().equals(router))
                  .map(it -> BindingReader.wrongRouter(it, router)));
    }
  }

  /**
   * The rollup on which an xT's sponsored transaction runs.
   *
   * @param router the address that the sponsor's own transactions call, which should be the router
   *     contract
   */
  record Home(ChainId chain, Address router) {}

  /**
   * An xT's decoded transactions for one rollup.
   *
   * @param mailbox the mailbox address that the transactions name in their access lists, not yet
   *     verified
   */
  record BoundLeg(ChainId chain, Address mailbox, List<SignedTransaction> transactions) {

    public BoundLeg {
      transactions = List.copyOf(transactions);
    }

    /** Returns the transactions that carry the binding: all except a sponsored transaction. */
    public List<SignedTransaction> bound() {
      return SponsoredTxForm.isHome(this)
          ? transactions.subList(0, SponsoredTxForm.INDEX)
          : transactions;
    }
  }

  /**
   * The xT failed the binding check, so it can never commit. Its senders are not penalized, because
   * nothing proves that they agreed to this xT.
   *
   * @param index the invalid transaction's zero-based position in the leg of {@code chain}
   * @param message a user-facing message that identifies the transaction
   */
  record Refused(Fault fault, ChainId chain, int index, String message) implements BindingCheck {}

  /** The reasons why a binding check fails. */
  enum Fault {
    /** A transaction of the xT is malformed, has an unsupported type or has a bad signature. */
    MALFORMED,
    /** A transaction is signed for another chain than that of its leg. */
    WRONG_CHAIN,
    /** A transaction lacks the binding's access-list entry, or is bound to another xT. */
    UNBOUND
  }
}
