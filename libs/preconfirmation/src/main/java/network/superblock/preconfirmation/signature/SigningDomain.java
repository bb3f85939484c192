package network.superblock.preconfirmation.signature;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.preconfirmation.ssz.PreconfCommitment;

/** The 32-byte domain separator prepended to a preconfirmation commitment for signing. */
public record SigningDomain(ByteString bytes) {

  public static final SigningDomain DEFAULT = ofText("TAIKO_PRECONF_DOMAIN_PLACEHOLDER");

  public SigningDomain {
    if (bytes.size() != 32) {
      throw new IllegalArgumentException("a signing domain has 32 bytes, not " + bytes.size());
    }
  }

  public static SigningDomain ofText(String text) {
    return new SigningDomain(ByteString.copyFrom(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Returns the domain separator followed by the SSZ-encoded preconfirmation commitment. */
  ByteString contentOf(PreconfCommitment commitment) {
    return bytes.concat(commitment.encode());
  }

  /**
   * Returns the hash to sign: keccak256 of the domain separator and the SSZ-encoded preconfirmation
   * commitment.
   */
  public Hash32 digestOf(PreconfCommitment commitment) {
    return Hash32.of(Keccak256.hash(contentOf(commitment).toByteArray()));
  }
}
