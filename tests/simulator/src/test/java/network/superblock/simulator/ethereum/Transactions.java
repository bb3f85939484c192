package network.superblock.simulator.ethereum;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import network.superblock.ethereum.Bytes;

/** Every transaction that was ever signed: short bytes stand for it on the wire. */
public final class Transactions {

  private static final byte DYNAMIC_FEE = 2;

  private final Map<Transaction, Bytes> raw = new HashMap<>();
  private final Map<Bytes, Transaction> read = new HashMap<>();

  /** The bytes of a transaction; the same transaction has the same bytes. */
  public Bytes sign(Transaction transaction) {
    return raw.computeIfAbsent(
        transaction,
        _ -> {
          var bytes = Bytes.of(ByteBuffer.allocate(9).put(DYNAMIC_FEE).putLong(raw.size()).array());
          read.put(bytes, transaction);
          return bytes;
        });
  }

  /**
   * The transaction of these bytes.
   *
   * @throws IllegalArgumentException if nobody signed it
   */
  public Transaction read(Bytes raw) {
    var transaction = read.get(raw);
    if (transaction == null) {
      throw new IllegalArgumentException("no transaction " + raw);
    }
    return transaction;
  }
}
