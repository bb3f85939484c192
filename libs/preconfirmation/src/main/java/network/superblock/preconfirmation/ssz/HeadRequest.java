package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;

/** A request for a peer's head block, encoded as an SSZ container with one empty list. */
public record HeadRequest() {

  private static final int FIXED = 4;

  /**
   * Decodes a four-byte request for the head block. Also accepts an empty body, which some peers
   * send.
   *
   * @throws MalformedSszException when the bytes are anything else
   */
  public static HeadRequest decode(ByteString bytes) {
    if (bytes.isEmpty()) {
      return new HeadRequest();
    }
    SszReader.exactly(FIXED, bytes, "a GetHeadRequest").offset(FIXED);
    return new HeadRequest();
  }

  public ByteString encode() {
    return new SszWriter(FIXED).uint32(FIXED).done();
  }
}
