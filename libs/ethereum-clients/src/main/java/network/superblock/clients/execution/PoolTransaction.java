package network.superblock.clients.execution;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.TransactionSender;
import org.jspecify.annotations.Nullable;

/** A transaction in the execution client's mempool. Thread-safe. */
public final class PoolTransaction {

  private final Bytes raw;
  private volatile @Nullable Address sender;

  public PoolTransaction(Bytes raw) {
    this.raw = raw;
  }

  /** Makes a transaction whose sender the client has already recovered. */
  public PoolTransaction(Bytes raw, Address sender) {
    this.raw = raw;
    this.sender = sender;
  }

  public Bytes raw() {
    return raw;
  }

  /** Returns the transaction's sender, which is recovered from its signature once and cached. */
  public Address sender() {
    var known = sender;
    if (known == null) {
      known = TransactionSender.of(raw).orElseThrow();
      sender = known;
    }
    return known;
  }
}
