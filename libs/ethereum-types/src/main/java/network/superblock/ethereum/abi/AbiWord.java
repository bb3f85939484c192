package network.superblock.ethereum.abi;

import java.nio.ByteBuffer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** Encodes values as 32-byte ABI words, big-endian and padded on the left. */
public final class AbiWord {

  public static final int SIZE = 32;

  private AbiWord() {}

  /** Encodes a number of at least 0 as a {@code uintN}. */
  public static Hash32 of(long number) {
    if (number < 0) {
      throw new IllegalArgumentException("negative: " + number);
    }
    return Hash32.of(ByteBuffer.allocate(SIZE).putLong(SIZE - Long.BYTES, number).array());
  }

  public static Hash32 of(ChainId chain) {
    return of(chain.value());
  }

  public static Hash32 of(Address address) {
    var bytes = address.toArray();
    return Hash32.of(ByteBuffer.allocate(SIZE).put(SIZE - bytes.length, bytes).array());
  }
}
