package network.superblock.clients.execution;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.transaction.TransactionSender;
import org.jspecify.annotations.Nullable;

/** A transaction of the client's mempool. Safe for many threads. */
public final class PoolTransaction {

  private static final byte DYNAMIC_FEE_TYPE = 2;
  private static final int TIP_FIELD = 2;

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

  /** Says whether this is a transaction of EIP-1559 with a tip of zero. */
  public boolean paysNoTip() {
    try {
      return raw.get(0) == DYNAMIC_FEE_TYPE
          && RlpDecoder.decode(raw.slice(1, raw.size()), RlpLimits.BLOCK)
              .asList()
              .string(TIP_FIELD)
              .isEmpty();
    } catch (MalformedRlpException _) {
      return false;
    }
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
