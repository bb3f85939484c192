package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** A page of signed preconfirmations in response to a peer, ordered by block number. */
public record CommitmentsPage(List<SignedCommitment> commitments) {

  public static final int MAX_COMMITMENTS = 256;

  private static final int FIXED = 4;

  public CommitmentsPage {
    commitments = List.copyOf(commitments);
    if (commitments.size() > MAX_COMMITMENTS) {
      throw new IllegalArgumentException("a page of " + commitments.size() + " commitments");
    }
  }

  public static CommitmentsPage decode(ByteString bytes) {
    var in = new SszReader(bytes);
    in.offset(FIXED);
    if (in.left() % SignedCommitment.SIZE != 0) {
      throw new MalformedSszException("a page of " + in.left() + " bytes");
    }
    if (in.left() / SignedCommitment.SIZE > MAX_COMMITMENTS) {
      throw new MalformedSszException("a page of more than 256 commitments");
    }
    var commitments = new ArrayList<SignedCommitment>();
    while (in.left() > 0) {
      commitments.add(SignedCommitment.decode(in.bytes(SignedCommitment.SIZE)));
    }
    return new CommitmentsPage(commitments);
  }

  public ByteString encode() {
    var out = new SszWriter(FIXED + commitments.size() * SignedCommitment.SIZE).uint32(FIXED);
    for (var commitment : commitments) {
      out.bytes(commitment.encode());
    }
    return out.done();
  }
}
