package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A transaction list and its hash, as gossiped and as answered (RawTxListGossip and
 * GetRawTxListResponse have one layout). An empty list in an answer says that it was not found.
 *
 * @param hash keccak256 of {@code txList}; {@link #matches} checks it
 * @param txList the zlib-compressed RLP list, opaque here
 */
public record RawTxList(Hash32 hash, ByteString txList) {

  public static final int MAX_TXLIST = 2 << 20;

  private static final int FIXED = 36;

  /** Pairs a list with its hash. */
  public static RawTxList of(ByteString txList) {
    return new RawTxList(Hash32.of(Keccak256.hash(txList.toByteArray())), txList);
  }

  public static RawTxList notFound(Hash32 hash) {
    return new RawTxList(hash, ByteString.EMPTY);
  }

  /**
   * Reads exactly one. A list that is too large is read too: the caller knows its own limit.
   *
   * @throws MalformedSszException when the bytes are anything else
   */
  public static RawTxList decode(ByteString bytes) {
    var in = new SszReader(bytes);
    var hash = in.hash();
    in.offset(FIXED);
    return new RawTxList(hash, in.bytes(in.left()));
  }

  public boolean matches() {
    return of(txList).hash().equals(hash);
  }

  public ByteString encode() {
    return new SszWriter(FIXED + txList.size()).hash(hash).uint32(FIXED).bytes(txList).done();
  }
}
