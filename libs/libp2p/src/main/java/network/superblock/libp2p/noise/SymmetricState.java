package network.superblock.libp2p.noise;

import java.nio.charset.StandardCharsets;
import network.superblock.libp2p.peer.Sha256;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

/** The chaining key and transcript hash of a handshake. See Noise, section 5.2. */
final class SymmetricState {

  /** The Noise protocol name. It is exactly 32 bytes, so it is the initial hash unchanged. */
  private static final String NAME = "Noise_XX_25519_ChaChaPoly_SHA256";

  private byte[] chainingKey = NAME.getBytes(StandardCharsets.US_ASCII);
  private byte[] hash = chainingKey.clone();
  private CipherState cipher = new CipherState(new byte[32]);

  void mixHash(byte[] data) {
    hash = Sha256.of(hash, data);
  }

  void mixKey(byte[] material) {
    var keys = derive(material);
    chainingKey = keys[0];
    cipher = new CipherState(keys[1]);
  }

  byte[] encryptAndHash(byte[] plain) {
    var sealed = new byte[plain.length + CipherState.TAG_SIZE];
    cipher.encrypt(hash, plain, 0, plain.length, sealed, 0);
    mixHash(sealed);
    return sealed;
  }

  byte[] decryptAndHash(byte[] sealed) {
    var plain = cipher.decrypt(hash, sealed);
    mixHash(sealed);
    return plain;
  }

  /** Derives the two Noise session keys: the initiator's sending key, then the responder's. */
  CipherState[] split() {
    var keys = derive(new byte[0]);
    return new CipherState[] {new CipherState(keys[0]), new CipherState(keys[1])};
  }

  private byte[][] derive(byte[] material) {
    var hkdf = new HKDFBytesGenerator(new SHA256Digest());
    hkdf.init(new HKDFParameters(material, chainingKey, new byte[0]));
    var keys = new byte[2][32];
    for (var key : keys) {
      hkdf.generateBytes(key, 0, key.length);
    }
    return keys;
  }
}
