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
   * A valid binding: every sender, except that of a sponsored transaction, signed the whole xT.
   *
   * @param legs in the order of the request
   * @param home the rollup that runs the xT's sponsored transaction, if it has one
   */
  record Bound(XtBinding binding, List<BoundLeg> legs, Optional<Home> home)
      implements BindingCheck {

    public Bound {
      legs = List.copyOf(legs);
    }

    /**
     * Returns the sorted, distinct accounts that signed the xT's binding. A sponsored transaction
     * has no binding, so it adds no signer.
     */
    public List<Address> signers() {
      var all = legs.stream().flatMap(leg -> leg.bound().stream());
      return all.map(SignedTransaction::sender).distinct().sorted().toList();
    }

    /**
     * Rejects the xT if its transactions on {@code chain} list the binding under another address
     * than the mailbox's, or if it is a sponsored xT that calls the wrong router contract.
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
   * The rollup on which a sponsored transaction runs.
   *
   * @param router the contract that all other transactions of the xT call
   */
  record Home(ChainId chain, Address router) {}

  /**
   * An xT's decoded transactions for one rollup.
   *
   * @param mailbox the address in the access-list entries that carry the binding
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
