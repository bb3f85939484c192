package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import java.util.Locale;
import java.util.Optional;
import network.superblock.libp2p.wire.ProtocolViolation;
import org.bouncycastle.util.encoders.Base32;
import org.bouncycastle.util.encoders.DecoderException;

/**
 * A peer's id: the multihash of its public key. Short keys (Ed25519, secp256k1) are contained in
 * it. See libp2p "peer-ids".
 */
public record PeerId(ByteString multihash) implements Comparable<PeerId> {

  private static final int IDENTITY = 0x00;
  private static final int SHA2_256 = 0x12;
  private static final int MAX_INLINE_KEY = 42;
  private static final int MAX_TEXT = 128;
  private static final ByteString CID_V1_LIBP2P_KEY = ByteString.fromHex("0172");

  public PeerId {
    requireMultihash(multihash);
  }

  /** Returns a public key's libp2p peer id. Ed25519 and secp256k1 keys are inlined, not hashed. */
  static PeerId of(PublicKey key) {
    var encoded = key.toProtobuf();
    var head = new byte[] {IDENTITY, (byte) encoded.size()};
    return new PeerId(ByteString.copyFrom(head).concat(encoded));
  }

  /**
   * Parses a libp2p peer id in base58 ({@code 12D3KooW…}, {@code 16Uiu2HA…}, {@code Qm…}) or as a
   * CID ({@code bafz…}).
   *
   * @throws IllegalArgumentException when the text is none of them
   */
  public static PeerId parse(String text) {
    try {
      if (text.length() > MAX_TEXT) {
        throw new ProtocolViolation("too long");
      }
      return text.startsWith("b") ? fromCid(text.substring(1)) : new PeerId(Base58.decode(text));
    } catch (ProtocolViolation | DecoderException e) {
      throw new IllegalArgumentException("not a peer id: " + text, e);
    }
  }

  /** Returns the peer's public key, if its libp2p peer id embeds the key instead of a hash. */
  public Optional<PublicKey> publicKey() {
    return multihash.byteAt(0) == IDENTITY
        ? Optional.of(PublicKey.fromProtobuf(multihash.substring(2, multihash.size())))
        : Optional.empty();
  }

  @Override
  public int compareTo(PeerId other) {
    return ByteString.unsignedLexicographicalComparator().compare(multihash, other.multihash);
  }

  @Override
  public String toString() {
    return Base58.encode(multihash);
  }

  private static PeerId fromCid(String base32) {
    var padded = base32.toUpperCase(Locale.ROOT) + "=".repeat(Math.floorMod(-base32.length(), 8));
    var cid = ByteString.copyFrom(Base32.decode(padded));
    if (!cid.startsWith(CID_V1_LIBP2P_KEY)) {
      throw new ProtocolViolation("not a libp2p key");
    }
    return new PeerId(cid.substring(CID_V1_LIBP2P_KEY.size()));
  }

  static void requireMultihash(ByteString hash) {
    var ok =
        hash.size() >= 2
            && hash.byteAt(1) == hash.size() - 2
            && switch (hash.byteAt(0)) {
              case IDENTITY -> hash.size() > 2 && hash.size() - 2 <= MAX_INLINE_KEY;
              case SHA2_256 -> hash.size() == 34;
              default -> false;
            };
    if (!ok) {
      throw new ProtocolViolation("not the multihash of a peer id");
    }
  }
}
