package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;
import org.bouncycastle.util.Pack;

/** Writes the fields of an SSZ container sequentially into a buffer of its exact size. */
final class SszWriter {

  private final ByteBuffer out;

  SszWriter(int size) {
    this.out = ByteBuffer.allocate(size);
  }

  SszWriter bool(boolean value) {
    return raw((byte) (value ? 1 : 0));
  }

  SszWriter uint256(UInt256 value) {
    return raw(Arrays.reverse(BigIntegers.asUnsignedByteArray(UInt256.SIZE, value.value())));
  }

  SszWriter uint32(long value) {
    return raw(Pack.intToLittleEndian((int) value));
  }

  SszWriter hash(Hash32 value) {
    return raw(value.toArray());
  }

  SszWriter address(Address value) {
    return raw(value.toArray());
  }

  SszWriter bytes(ByteString value) {
    return raw(value.toByteArray());
  }

  ByteString done() {
    if (out.hasRemaining()) {
      throw new IllegalStateException("the container is not full");
    }
    return UnsafeByteOperations.unsafeWrap(out.array());
  }

  private SszWriter raw(byte... value) {
    out.put(value);
    return this;
  }
}
