package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import network.superblock.libp2p.proto.KeyMessage;
import network.superblock.libp2p.wire.Protobuf;
import network.superblock.libp2p.wire.ProtocolViolation;

/** A libp2p host's key pair. Each replica needs its own, or they would share a peer id. */
public final class Identity {

  private static final int SEED_AND_PUBLIC = 64;
  private static final int SEED_AND_PUBLIC_TWICE = 96;
  private static final int SECRET_SIZE = 32;

  private final ByteString secret;
  private final PublicKey publicKey;

  public Identity(KeyType type, ByteString secret) {
    if (secret.size() != SECRET_SIZE) {
      throw new IllegalArgumentException("a secret has 32 bytes");
    }
    this.secret = secret;
    this.publicKey = new PublicKey(type, ByteString.copyFrom(type.publicKey(secret.toByteArray())));
  }

  public static Identity generate() {
    var seed = new byte[SECRET_SIZE];
    new SecureRandom().nextBytes(seed);
    return new Identity(KeyType.ED25519, ByteString.copyFrom(seed));
  }

  /** Parses libp2p's PrivateKey protobuf, including the legacy 96-byte Ed25519 form. */
  public static Identity fromProtobuf(ByteString encoded) {
    var key = Protobuf.parse(KeyMessage.parser(), encoded);
    return switch (KeyType.ofCode(key.getType())) {
      case ED25519 -> fromSeedAndPublic(key.getData());
      case SECP256K1 -> new Identity(KeyType.SECP256K1, key.getData());
    };
  }

  public ByteString toProtobuf() {
    var type = publicKey.type();
    return type.encode(type == KeyType.ED25519 ? secret.concat(publicKey.raw()) : secret);
  }

  public ByteString sign(ByteString message) {
    return ByteString.copyFrom(
        publicKey.type().sign(secret.toByteArray(), publicKey.raw(), message.toByteArray()));
  }

  public PublicKey publicKey() {
    return publicKey;
  }

  public PeerId peerId() {
    return publicKey.peerId();
  }

  /** Returns only the peer id, so that the private key is never logged. */
  @Override
  public String toString() {
    return "Identity[" + peerId() + "]";
  }

  private static Identity fromSeedAndPublic(ByteString data) {
    if (data.size() != SEED_AND_PUBLIC && data.size() != SEED_AND_PUBLIC_TWICE) {
      throw new ProtocolViolation("an Ed25519 private key has 64 bytes");
    }
    var identity = new Identity(KeyType.ED25519, data.substring(0, SECRET_SIZE));
    if (!identity.publicKey.raw().equals(data.substring(32, 64))) {
      throw new ProtocolViolation("the halves of the Ed25519 private key do not match");
    }
    return identity;
  }
}
