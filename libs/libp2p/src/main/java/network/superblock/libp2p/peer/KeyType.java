package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import fr.acinq.secp256k1.Secp256k1;
import fr.acinq.secp256k1.Secp256k1Exception;
import java.util.Collections;
import java.util.Map;
import network.superblock.libp2p.proto.KeyMessage;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.libp2p.wire.ProtocolViolation;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;

/** The supported kinds of identity keys. See libp2p "peer-ids", "Keys". */
public enum KeyType {
  /** Ed25519 through BouncyCastle, which verifies signatures several times faster than the JDK. */
  ED25519(1, 32) {
    @Override
    byte[] publicKey(byte[] secret) {
      var key = new byte[Ed25519.PUBLIC_KEY_SIZE];
      Ed25519.generatePublicKey(secret, 0, key, 0);
      return key;
    }

    @Override
    byte[] sign(byte[] secret, ByteString key, byte[] message) {
      var signature = new byte[Ed25519.SIGNATURE_SIZE];
      Ed25519.sign(secret, 0, key.toByteArray(), 0, message, 0, message.length, signature, 0);
      return signature;
    }

    @Override
    boolean verify(ByteString key, byte[] message, byte[] signature) {
      if (signature.length != Ed25519.SIGNATURE_SIZE) {
        return false;
      }
      var raw = key.toByteArray();
      var point = POINTS.computeIfAbsent(key, _ -> Ed25519.validatePublicKeyPartialExport(raw, 0));
      return point != null && Ed25519.verify(signature, 0, point, message, 0, message.length);
    }
  },

  /** ECDSA over SHA-256, with signatures in DER. */
  SECP256K1(2, 33) {
    @Override
    byte[] publicKey(byte[] secret) {
      var curve = Secp256k1.get();
      if (!curve.secKeyVerify(secret)) {
        throw new IllegalArgumentException("not a secp256k1 secret");
      }
      return curve.pubKeyCompress(curve.pubkeyCreate(secret));
    }

    @Override
    byte[] sign(byte[] secret, ByteString key, byte[] message) {
      return Secp256k1.get().compact2der(Secp256k1.get().sign(Sha256.of(message), secret));
    }

    @Override
    boolean verify(ByteString key, byte[] message, byte[] signature) {
      if (signature.length == 0 || signature.length > MAX_DER_SIZE) {
        return false;
      }
      try {
        // Normalize the signature: peers may send a high s value, which libsecp256k1 rejects.
        var compact = Secp256k1.get().signatureNormalize(signature).getFirst();
        return Secp256k1.get().verify(compact, Sha256.of(message), key.toByteArray());
      } catch (Secp256k1Exception | IllegalArgumentException _) {
        return false;
      }
    }
  };

  private static final int MAX_DER_SIZE = 72;

  /** Caches decoded public keys, because one peer usually signs many gossip messages. */
  private static final Map<ByteString, PublicPoint> POINTS =
      Collections.synchronizedMap(new LruMap<>(1024));

  private final int code;
  final int publicKeySize;

  KeyType(int code, int publicKeySize) {
    this.code = code;
    this.publicKeySize = publicKeySize;
  }

  static KeyType ofCode(long code) {
    for (var type : values()) {
      if (type.code == code) {
        return type;
      }
    }
    throw new ProtocolViolation("unsupported key type " + code);
  }

  ByteString encode(ByteString key) {
    return KeyMessage.newBuilder().setType(code).setData(key).build().toByteString();
  }

  abstract byte[] publicKey(byte[] secret);

  abstract byte[] sign(byte[] secret, ByteString key, byte[] message);

  abstract boolean verify(ByteString key, byte[] message, byte[] signature);
}
