package network.superblock.protocol.binding;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;

/** Binds and signs a whole xT, for a caller that holds all of its keys. */
public final class XtBuilder {

  private record Call(XtBinding.Part part, Function<XtBinding, Bytes> signing) {}

  private final NetworkId network;
  private final Address mailbox;
  private final Instant deadline;
  private final SequencedMap<ChainId, List<Call>> legs = new LinkedHashMap<>();

  /**
   * Starts an xT without transactions.
   *
   * @param mailbox the mailbox's address on all of the xT's rollups
   * @param deadline is rounded down to a whole second
   */
  public XtBuilder(NetworkId network, Address mailbox, Instant deadline) {
    this.network = network;
    this.mailbox = mailbox;
    this.deadline = deadline.truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * Appends a transaction to the leg of {@code chain}. Legs are ordered by when they were first
   * added to.
   *
   * @param body the transaction without the binding's access list entry; its gas limit must include
   *     {@link XtBinding#ENTRY_GAS}
   */
  public XtBuilder add(ChainId chain, Signer key, Transaction body) {
    return append(
        new XtBinding.Unsigned(chain, key.address(), body),
        binding -> SignedTransaction.sign(binding.attachTo(body, mailbox), key, chain).raw());
  }

  /**
   * Appends a sponsored transaction: a user's ordinary transaction, which is already signed and so
   * gets no binding. The finished xT must have the format that {@link SponsoredTxForm} describes.
   */
  public XtBuilder addSponsoredTx(ChainId chain, SignedTransaction sponsoredTx) {
    return append(
        new XtBinding.SponsoredTx(chain, sponsoredTx.sender(), sponsoredTx.hash()),
        _ -> sponsoredTx.raw());
  }

  private XtBuilder append(XtBinding.Part part, Function<XtBinding, Bytes> signing) {
    legs.computeIfAbsent(part.chain(), _ -> new ArrayList<>()).add(new Call(part, signing));
    return this;
  }

  /** Computes the xT's binding over the transactions that have been added so far. */
  public XtBinding binding() {
    var parts = legs.values().stream().flatMap(List::stream).map(Call::part).toList();
    return XtBinding.of(network, deadline, parts);
  }

  /**
   * Attaches the binding to each transaction and signs it.
   *
   * @throws IllegalArgumentException with fewer than two chains, or with a legacy transaction
   */
  public XtRequest sign() {
    var binding = binding();
    var signed = new ArrayList<TransactionRequest>();
    legs.forEach((chain, calls) -> {
      var raw = calls.stream().map(call -> call.signing().apply(binding)).toList();
      signed.add(new TransactionRequest(chain, raw));
    });
    return new XtRequest(signed);
  }
}
