package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.Pack;

/** Reads the fields of an SSZ container sequentially. */
final class SszReader {

  private final byte[] in;
  private int at;

  /**
   * Returns a reader for a fixed-size SSZ container.
   *
   * @throws MalformedSszException if the input has another size
   */
  static SszReader exactly(int size, ByteString bytes, String container) {
    if (bytes.size() != size) {
      throw new MalformedSszException(container + " of " + bytes.size() + " bytes, not " + size);
    }
    return new SszReader(bytes);
  }

  SszReader(ByteString bytes) {
    this.in = bytes.toByteArray();
  }

  boolean bool() {
    return switch (take(1)[0]) {
      case 0 -> false;
      case 1 -> true;
      default -> throw new MalformedSszException("a bool is 0 or 1");
    };
  }

  UInt256 uint256() {
    return new UInt256(new BigInteger(1, Arrays.reverse(take(UInt256.SIZE))));
  }

  long uint32() {
    return Integer.toUnsignedLong(Pack.littleEndianToInt(take(Integer.BYTES), 0));
  }

  /** Checks that the only variable-size SSZ field starts directly after the fixed-size part. */
  void offset(int fixedSize) {
    if (uint32() != fixedSize) {
      throw new MalformedSszException("the offset is not " + fixedSize);
    }
  }

  Hash32 hash() {
    return Hash32.of(take(32));
  }

  Address address() {
    return Address.of(take(20));
  }

  ByteString bytes(int size) {
    return ByteString.copyFrom(take(size));
  }

  int left() {
    return in.length - at;
  }

  private byte[] take(int size) {
    if (size > in.length - at) {
      throw new MalformedSszException("the container ends too early");
    }
    at += size;
    return Arrays.copyOfRange(in, at - size, at);
  }
}
