package network.superblock.clients.execution.anvil;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;

/** Transactions that wait for a block, in the order in which they came. */
final class AnvilMempool {

  /** A transaction may wait for a nonce or for funds for ever, so the oldest are dropped. */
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

  /** Drops what a block has made useless: its transactions, and all with the same nonces. */
  void removeMined(List<Bytes> block) {
    for (var transaction : block) {
      if (decoder.decode(transaction) instanceof Decoded(var mined)) {
        waiting.removeIf(
            each -> each.sender().equals(mined.sender()) && each.nonce() <= mined.nonce());
      }
    }
  }
}
