package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import java.util.Comparator;

/** A peer's head block number and the end of that block's slot; both zero if it has no block. */
public record PreconfHead(UInt256 blockNumber, UInt256 submissionWindowEnd) {

  public static final int SIZE = 64;

  public static final PreconfHead NONE = new PreconfHead(UInt256.ZERO, UInt256.ZERO);

  /**
   * Orders chain heads by slot, then by block number, because a later slot's signer may replace
   * earlier blocks and so produce a newer head with a lower number.
   */
  public static final Comparator<PreconfHead> BY_SLOT =
      Comparator.comparing(PreconfHead::submissionWindowEnd)
          .thenComparing(PreconfHead::blockNumber);

  public static PreconfHead decode(ByteString bytes) {
    var in = SszReader.exactly(SIZE, bytes, "a PreconfHead");
    return new PreconfHead(in.uint256(), in.uint256());
  }

  public static PreconfHead of(Preconfirmation preconfirmation) {
    return new PreconfHead(preconfirmation.blockNumber(), preconfirmation.submissionWindowEnd());
  }

  public ByteString encode() {
    return new SszWriter(SIZE).uint256(blockNumber).uint256(submissionWindowEnd).done();
  }
}
