package network.superblock.libp2p.noise;

import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PublicKey;
import network.superblock.libp2p.proto.HandshakePayload;
import network.superblock.libp2p.wire.Protobuf;
import network.superblock.libp2p.wire.ProtocolViolation;
import org.bouncycastle.util.Arrays;

/**
 * The three messages of Noise XX. The initiator calls {@code writeFirst, readSecond, writeThird},
 * the responder {@code readFirst, writeSecond, readThird}. See libp2p "noise", "The Noise
 * Handshake".
 */
final class Handshake {

  private static final int SEALED_KEY = DhKeyPair.SIZE + CipherState.TAG_SIZE;
  private static final byte[] NOTHING = {};

  private final SymmetricState state = new SymmetricState();
  private final Identity identity;
  private final DhKeyPair staticKey;
  private final DhKeyPair ephemeral;
  private byte[] remoteEphemeral = NOTHING;

  Handshake(Identity identity, SecureRandom random) {
    this.identity = identity;
    this.staticKey = new DhKeyPair(random);
    this.ephemeral = new DhKeyPair(random);
    state.mixHash(NOTHING);
  }

  byte[] writeFirst() {
    state.mixHash(ephemeral.publicKey());
    state.mixHash(NOTHING);
    return ephemeral.publicKey();
  }

  void readFirst(byte[] message) {
    if (message.length != DhKeyPair.SIZE) {
      throw new ProtocolViolation("first noise message must have no payload");
    }
    remoteEphemeral = message;
    state.mixHash(message);
    state.mixHash(NOTHING);
  }

  byte[] writeSecond() {
    state.mixHash(ephemeral.publicKey());
    state.mixKey(ephemeral.agree(remoteEphemeral));
    var sealedKey = state.encryptAndHash(staticKey.publicKey());
    state.mixKey(staticKey.agree(remoteEphemeral));
    return Arrays.concatenate(ephemeral.publicKey(), sealedKey, sealedPayload());
  }

  PublicKey readSecond(byte[] message) {
    requireAtLeast(message, DhKeyPair.SIZE + SEALED_KEY);
    remoteEphemeral = Arrays.copyOf(message, DhKeyPair.SIZE);
    state.mixHash(remoteEphemeral);
    state.mixKey(ephemeral.agree(remoteEphemeral));
    var sealedKeyEnd = DhKeyPair.SIZE + SEALED_KEY;
    var remoteStatic =
        state.decryptAndHash(Arrays.copyOfRange(message, DhKeyPair.SIZE, sealedKeyEnd));
    state.mixKey(ephemeral.agree(remoteStatic));
    return authenticate(message, sealedKeyEnd, remoteStatic);
  }

  byte[] writeThird() {
    var sealedKey = state.encryptAndHash(staticKey.publicKey());
    state.mixKey(staticKey.agree(remoteEphemeral));
    return Arrays.concatenate(sealedKey, sealedPayload());
  }

  PublicKey readThird(byte[] message) {
    requireAtLeast(message, SEALED_KEY);
    var remoteStatic = state.decryptAndHash(Arrays.copyOf(message, SEALED_KEY));
    state.mixKey(ephemeral.agree(remoteStatic));
    return authenticate(message, SEALED_KEY, remoteStatic);
  }

  CipherState[] split() {
    return state.split();
  }

  private byte[] sealedPayload() {
    var payload = payload(identity, staticKey.publicKey());
    return state.encryptAndHash(payload.toByteArray());
  }

  private PublicKey authenticate(byte[] message, int payloadFrom, byte[] remoteStatic) {
    var sealed = Arrays.copyOfRange(message, payloadFrom, message.length);
    var payload = ByteString.copyFrom(state.decryptAndHash(sealed));
    return signerOf(payload, remoteStatic);
  }

  private static void requireAtLeast(byte[] message, int size) {
    if (message.length < size) {
      throw new ProtocolViolation("noise message is too short");
    }
  }

  /** Builds the Noise handshake payload: our identity key and its signature over our Noise key. */
  static ByteString payload(Identity identity, byte[] staticKey) {
    return HandshakePayload.newBuilder()
        .setIdentityKey(identity.publicKey().toProtobuf())
        .setSignature(identity.sign(signedBytes(staticKey)))
        .build()
        .toByteString();
  }

  static PublicKey signerOf(ByteString encoded, byte[] staticKey) {
    var payload = Protobuf.parse(HandshakePayload.parser(), encoded);
    var key = PublicKey.fromProtobuf(payload.getIdentityKey());
    if (key.verifies(signedBytes(staticKey), payload.getSignature())) {
      return key;
    }
    throw new ProtocolViolation("noise static key is not signed by the identity");
  }

  private static ByteString signedBytes(byte[] staticKey) {
    return ByteString.copyFromUtf8("noise-libp2p-static-key:")
        .concat(ByteString.copyFrom(staticKey));
  }
}
