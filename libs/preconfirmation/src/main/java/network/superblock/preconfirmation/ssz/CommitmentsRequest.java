package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;

/**
 * A request to a peer for preconfirmation commitments by block number.
 *
 * @param start the first block, inclusive
 * @param maxCount the maximum number of commitments, as a uint32
 */
public record CommitmentsRequest(UInt256 start, long maxCount) {

  public static final int SIZE = 36;

  public CommitmentsRequest {
    if (maxCount < 0 || maxCount > 0xffff_ffffL) {
      throw new IllegalArgumentException("not a count of 32 bits: " + maxCount);
    }
  }

  public static CommitmentsRequest decode(ByteString bytes) {
    var in = SszReader.exactly(SIZE, bytes, "a GetCommitmentsByNumberRequest");
    return new CommitmentsRequest(in.uint256(), in.uint32());
  }

  public ByteString encode() {
    return new SszWriter(SIZE).uint256(start).uint32(maxCount).done();
  }
}
