package network.superblock.clients.execution;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.TransactionSender;
import org.jspecify.annotations.Nullable;

/** A transaction of the client's mempool. Safe for many threads. */
public final class PoolTransaction {

  private final Bytes raw;
  private volatile @Nullable Address sender;

  PoolTransaction(Bytes raw) {
    this.raw = raw;
  }

  public Bytes raw() {
    return raw;
  }

  /** Recovers the sender, which takes about a millisecond. */
  public Address sender() {
    var known = sender;
    if (known == null) {
      known = TransactionSender.of(raw).orElseThrow();
      sender = known;
    }
    return known;
  }
}
