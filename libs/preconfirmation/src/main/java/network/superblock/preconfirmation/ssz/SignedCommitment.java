package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import java.util.HexFormat;

/**
 * A preconfirmation commitment and the signature over it.
 *
 * @param signature r, s and the recovery id, 65 bytes; not verified by this class
 */
public record SignedCommitment(PreconfCommitment commitment, ByteString signature) {

  public static final int SIZE = 382;

  public static final int SIGNATURE_SIZE = 65;

  public SignedCommitment {
    if (signature.size() != SIGNATURE_SIZE) {
      throw new IllegalArgumentException("a signature has 65 bytes, not " + signature.size());
    }
  }

  public static SignedCommitment decode(ByteString bytes) {
    var in = SszReader.exactly(SIZE, bytes, "a SignedCommitment");
    var preconfirmation = Preconfirmation.decode(in.bytes(Preconfirmation.SIZE));
    return new SignedCommitment(
        new PreconfCommitment(preconfirmation, in.address()), in.bytes(SIGNATURE_SIZE));
  }

  public Preconfirmation preconfirmation() {
    return commitment.preconfirmation();
  }

  public ByteString encode() {
    return new SszWriter(SIZE).bytes(commitment.encode()).bytes(signature).done();
  }

  @Override
  public String toString() {
    return commitment + " signed " + HexFormat.of().formatHex(signature.toByteArray());
  }
}
