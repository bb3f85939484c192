package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import network.superblock.libp2p.proto.KeyMessage;
import network.superblock.libp2p.wire.Protobuf;
import network.superblock.libp2p.wire.ProtocolViolation;

/**
 * A peer's public identity key.
 *
 * @param raw 32 bytes of Ed25519, or 33 compressed bytes of secp256k1
 */
public record PublicKey(KeyType type, ByteString raw) {

  public PublicKey {
    if (raw.size() != type.publicKeySize) {
      throw new ProtocolViolation(type + " public key has " + raw.size() + " bytes");
    }
  }

  /** Decodes a public key from libp2p's protobuf encoding. */
  public static PublicKey fromProtobuf(ByteString encoded) {
    var key = Protobuf.parse(KeyMessage.parser(), encoded);
    return new PublicKey(KeyType.ofCode(key.getType()), key.getData());
  }

  public ByteString toProtobuf() {
    return type.encode(raw);
  }

  /** Returns true if the signature is well-formed and was made with this key over the message. */
  public boolean verifies(ByteString message, ByteString signature) {
    return type.verify(raw, message.toByteArray(), signature.toByteArray());
  }

  public PeerId peerId() {
    return PeerId.of(this);
  }
}
