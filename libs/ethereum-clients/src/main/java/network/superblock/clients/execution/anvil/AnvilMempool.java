package network.superblock.clients.execution.anvil;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;

/** Holds pending transactions for anvil, in order of arrival. */
final class AnvilMempool {

  /** The mempool's capacity. The oldest transactions are evicted, as some may be stuck forever. */
  private static final int CAPACITY = 2_000;

  private final TransactionDecoder decoder;
  private final List<SignedTransaction> waiting = new ArrayList<>();

  AnvilMempool(TransactionDecoder decoder) {
    this.decoder = decoder;
  }

  List<Bytes> transactions() {
    return waiting.stream().map(SignedTransaction::raw).toList();
  }

  List<Long> noncesOf(Address sender) {
    return waiting.stream()
        .filter(each -> each.sender().equals(sender))
        .map(SignedTransaction::nonce)
        .toList();
  }

  void add(Bytes transaction) {
    if (!(decoder.decode(transaction) instanceof Decoded(var signed)) || waiting.contains(signed)) {
      return;
    }
    // A wallet speeds a transaction up, or cancels it, by another one with the same nonce.
    waiting.removeIf(
        each -> each.sender().equals(signed.sender()) && each.nonce() == signed.nonce());
    waiting.add(signed);
    if (waiting.size() > CAPACITY) {
      waiting.removeFirst();
    }
  }

  /** Removes a block's transactions from the mempool, and all others whose nonces are now used. */
  void removeMined(List<Bytes> block) {
    for (var transaction : block) {
      if (decoder.decode(transaction) instanceof Decoded(var mined)) {
        waiting.removeIf(
            each -> each.sender().equals(mined.sender()) && each.nonce() <= mined.nonce());
      }
    }
  }
}
