package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import network.superblock.ethereum.Hash32;

/** A request to a peer for a preconfirmed block's transaction list, by its hash. */
public record TxListRequest(Hash32 hash) {

  public static final int SIZE = 32;

  public static TxListRequest decode(ByteString bytes) {
    return new TxListRequest(SszReader.exactly(SIZE, bytes, "a GetRawTxListRequest").hash());
  }

  public ByteString encode() {
    return new SszWriter(SIZE).hash(hash).done();
  }
}
