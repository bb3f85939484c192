package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;

/**
 * A request for commitments by number.
 *
 * @param start the first block, included
 * @param maxCount the most commitments wanted, 32 bits without a sign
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
