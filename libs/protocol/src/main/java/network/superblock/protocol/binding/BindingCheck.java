package network.superblock.protocol.binding;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.XtRequest;

/** The result of checking that all transactions of an xT carry the same, right binding. */
public sealed interface BindingCheck {

  /**
   * Decodes every transaction, recovers its sender, and checks the entries. The cost is one
   * signature recovery for each transaction. The caller still has to check the deadline, and the
   * address of each mailbox that it knows ({@link Bound#checkAddresses}). It never throws.
   */
  static BindingCheck of(NetworkId network, XtRequest xt) {
    return BindingReader.read(network, xt);
  }

  /**
   * Every sender but a guest's has signed the whole xT.
   *
   * @param legs in the order of the request
   * @param home present if the xT has a guest
   */
  record Bound(XtBinding binding, List<BoundLeg> legs, Optional<Home> home)
      implements BindingCheck {

    public Bound {
      legs = List.copyOf(legs);
    }

    /** Lists the senders, sorted and each once. A guest's is none of them. */
    public List<Address> signers() {
      var all = legs.stream().flatMap(leg -> leg.bound().stream());
      return all.map(SignedTransaction::sender).distinct().sorted().toList();
    }

    /**
     * Refuses the xT if its entries on {@code chain} name another address than the mailbox's, or if
     * it has a guest and calls another router.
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
   * The rollup of a guest.
   *
   * @param router the contract that all other transactions of its xT call
   */
  record Home(ChainId chain, Address router) {}

  /**
   * The decoded transactions for one rollup.
   *
   * @param mailbox the address that their entries name
   */
  record BoundLeg(ChainId chain, Address mailbox, List<SignedTransaction> transactions) {

    public BoundLeg {
      transactions = List.copyOf(transactions);
    }

    /** Lists the transactions that carry the binding, which are all but a guest. */
    public List<SignedTransaction> bound() {
      return GuestForm.isHome(this) ? transactions.subList(0, GuestForm.INDEX) : transactions;
    }
  }

  /**
   * The xT can never commit. Nothing proves that its senders agreed to it, so none is to blame.
   *
   * @param index the transaction's position in the leg of {@code chain}, from 0
   * @param message a sentence for the user that names the transaction
   */
  record Refused(Fault fault, ChainId chain, int index, String message) implements BindingCheck {}

  /** The kinds of refusal. */
  enum Fault {
    /** A transaction does not decode, is of a type that no leg may have, or has a bad signature. */
    MALFORMED,
    /** A transaction is signed for another chain than that of its leg. */
    WRONG_CHAIN,
    /** A transaction lacks the entry, or its entry belongs to another xT. */
    UNBOUND
  }
}
