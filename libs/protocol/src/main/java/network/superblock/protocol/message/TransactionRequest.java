package network.superblock.protocol.message;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/** The leg of an xT on one rollup: signed Ethereum transactions (EIP-2718), in order. */
public record TransactionRequest(ChainId chain, List<Bytes> transactions) {

  public TransactionRequest {
    if (transactions.isEmpty()) {
      throw new IllegalArgumentException("no transaction for chain " + chain);
    }
    transactions = List.copyOf(transactions);
  }
}
