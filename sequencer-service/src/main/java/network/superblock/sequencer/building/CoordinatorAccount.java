package network.superblock.sequencer.building;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.sequencer.BlockAttributes;
import network.superblock.protocol.sequencer.TopXt;
import network.superblock.sequencer.SequencerProperties;
import org.springframework.stereotype.Component;

/**
 * The account that opens and closes the rollup's mailbox. It pays the base fee and no tip. See
 * docs/protocol.md, "The mailbox".
 */
@Component
public final class CoordinatorAccount {

  private static final long GAS_OF_A_CALL = 120_000;
  private static final long GAS_OF_A_MESSAGE = 120_000;
  // Storing 32 bytes of a message for the first time, and sending them.
  private static final long GAS_OF_A_WORD = 23_000;
  private static final int WORD = 32;
  // Users choose the size of messages, and could fill the heap with large ones.
  private static final int LARGEST_KEPT = 4096;

  private final Signer key;
  private final ChainId chain;
  private final Address mailbox;

  /** Later trials and the block itself repeat most calls, and signing them again is slow. */
  private final Map<Transaction, Bytes> signed = Collections.synchronizedMap(new LruMap<>(1024));

  public CoordinatorAccount(SequencerProperties sequencer, ChainId chain) {
    this.key = sequencer.coordinator();
    this.chain = chain;
    this.mailbox = sequencer.mailbox();
  }

  public Address address() {
    return key.address();
  }

  public Address mailbox() {
    return mailbox;
  }

  public ChainId chain() {
    return chain;
  }

  /** Recognises a coordinator transaction that a replaced block has left in the mempool. */
  boolean hasSigned(PoolTransaction transaction) {
    // Recovering a sender is slow, so first check that the transaction names the mailbox.
    return transaction.raw().toHex().contains(mailbox.bytes().toHex())
        && transaction.sender().equals(address());
  }

  /** Signs the transactions of a block's top. */
  List<Bytes> top(BlockAttributes block, List<TopXt> xts, long nonce, BigInteger baseFee) {
    var transactions = new ArrayList<Bytes>();
    var next = nonce;
    for (var xt : xts) {
      var begin = MailboxContract.begin(block.number(), xt.leg().xt(), xt.inbox());
      transactions.add(sign(next++, gasOf(xt.inbox()), baseFee, begin));
      transactions.addAll(xt.leg().transactions());
    }
    if (!xts.isEmpty()) {
      transactions.add(sign(next, GAS_OF_A_CALL, baseFee, MailboxContract.end()));
    }
    return transactions;
  }

  private Bytes sign(long nonce, long gas, BigInteger baseFee, Bytes input) {
    var call = Transaction.call(nonce, gas, new Wei(baseFee), Wei.ZERO, mailbox, input);
    Function<Transaction, Bytes> sign = it -> SignedTransaction.sign(it, key, chain).raw();
    return input.size() > LARGEST_KEPT ? sign.apply(call) : signed.computeIfAbsent(call, sign);
  }

  private static long gasOf(List<MailboxMessage> messages) {
    return GAS_OF_A_CALL
        + messages.stream()
            .mapToLong(message -> {
              var bytes = message.data().size() + message.header().label().size();
              return GAS_OF_A_MESSAGE + GAS_OF_A_WORD * (bytes / WORD + 2);
            })
            .sum();
  }
}
