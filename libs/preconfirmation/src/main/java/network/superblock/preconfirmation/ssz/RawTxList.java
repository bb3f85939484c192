package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A transaction list and its hash: the shared layout of RawTxListGossip and GetRawTxListResponse.
 * In a response, an empty list means "not found".
 *
 * @param hash keccak256 of {@code txList}; {@link #matches} checks it
 * @param txList the zlib-compressed RLP list, opaque here
 */
public record RawTxList(Hash32 hash, ByteString txList) {

  public static final int MAX_TXLIST = 2 << 20;

  private static final int FIXED = 36;

  /** Wraps a transaction list and computes its hash. */
  public static RawTxList of(ByteString txList) {
    return new RawTxList(Hash32.of(Keccak256.hash(txList.toByteArray())), txList);
  }

  public static RawTxList notFound(Hash32 hash) {
    return new RawTxList(hash, ByteString.EMPTY);
  }

  /**
   * Decodes a transaction list from SSZ. The caller must enforce the size limit.
   *
   * @throws MalformedSszException if the encoding is invalid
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
