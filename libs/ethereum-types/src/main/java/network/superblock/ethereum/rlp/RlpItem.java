package network.superblock.ethereum.rlp;

import java.util.Arrays;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/** An RLP string or list, with its canonical encoding. Immutable; compared by encoding. */
public abstract sealed class RlpItem permits RlpString, RlpList {

  // RLP items share the input array, so that decoding a large block does not copy its parts.
  final byte[] source;
  final int start;
  final int payload;
  final int end;

  RlpItem(byte[] source, int start, int payload, int end) {
    this.source = source;
    this.start = start;
    this.payload = payload;
    this.end = end;
  }

  /** Returns the item's RLP encoding, including its length prefix. */
  public Bytes encoded() {
    return Bytes.of(Arrays.copyOfRange(source, start, end));
  }

  public int encodedSize() {
    return end - start;
  }

  public Hash32 hash() {
    return Hash32.of(new Keccak256().update(source, start, end - start).digest());
  }

  public abstract RlpString asString() throws MalformedRlpException;

  public abstract RlpList asList() throws MalformedRlpException;

  void copyEncodingTo(byte[] target, int offset) {
    System.arraycopy(source, start, target, offset, end - start);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RlpItem item
        && Arrays.equals(source, start, end, item.source, item.start, item.end);
  }

  @Override
  public int hashCode() {
    var hash = 1;
    for (var i = start; i < end; i++) {
      hash = 31 * hash + source[i];
    }
    return hash;
  }

  @Override
  public String toString() {
    return encoded().toString();
  }
}
