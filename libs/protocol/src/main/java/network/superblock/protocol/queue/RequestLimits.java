package network.superblock.protocol.queue;

import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;

/** The network-wide size limits of a submitted xT. See docs/spec/queue.md, "Admission". */
public final class RequestLimits {

  /** The maximum total size of an xT's signed transactions, in bytes. */
  public static final int MAX_BYTES = 128 * 1024;

  public static final int MAX_CHAINS = 32;

  public static final int MAX_TRANSACTIONS_PER_CHAIN = 64;

  /** The maximum gap between a sender's next nonce and an xT's nonce, as in geth's mempool. */
  public static final int MAX_NONCE_GAP = 64;

  private RequestLimits() {}

  public static long sizeOf(XtRequest xt) {
    return xt.transactions().stream()
        .map(TransactionRequest::transactions)
        .flatMap(leg -> leg.stream())
        .mapToLong(transaction -> transaction.size())
        .sum();
  }
}
