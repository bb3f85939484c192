package network.superblock.preconfirmation.signature;

import com.google.protobuf.ByteString;
import fr.acinq.secp256k1.Secp256k1;
import fr.acinq.secp256k1.Secp256k1Exception;
import java.math.BigInteger;
import java.util.Arrays;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.preconfirmation.ssz.PreconfCommitment;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import org.bouncycastle.util.BigIntegers;

/**
 * Signs preconfirmations and recovers signers: secp256k1 over {@link SigningDomain#digestOf}, RFC
 * 6979, written as r, s and the recovery id 0 to 3.
 */
public record CommitmentSignatures(SigningDomain domain) {

  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);
  private static final BigInteger HALF_ORDER = ORDER.shiftRight(1);
  private static final int S = 32;
  private static final int V = 64;

  /** Signs a preconfirmation with a low-s signature, which is deterministic for a local key. */
  public SignedCommitment sign(PreconfCommitment commitment, Signer signer) {
    var content = Bytes.of(domain.contentOf(commitment).toByteArray());
    var packed = signer.signHashOf(content).bytes().toArray();
    var signature = Arrays.copyOf(packed, SignedCommitment.SIGNATURE_SIZE);
    signature[V] = (byte) ((packed[S] & 0x80) >>> 7);
    signature[S] &= 0x7f;
    return new SignedCommitment(commitment, ByteString.copyFrom(signature));
  }

  public SignerRecovery recover(SignedCommitment signed) {
    var signature = signed.signature().toByteArray();
    var v = signature[V];
    if (v < 0 || v > 3) {
      return new SignerRecovery.Unrecoverable("recovery id " + (v & 0xff));
    }
    var s = new BigInteger(1, Arrays.copyOfRange(signature, S, V));
    var malleated = s.compareTo(HALF_ORDER) > 0 && s.compareTo(ORDER) < 0;
    if (malleated) {
      BigIntegers.asUnsignedByteArray(ORDER.subtract(s), signature, S, V - S);
      signature[V] ^= 1;
    }
    var commitment = signed.commitment();
    try {
      var rs = Arrays.copyOf(signature, V);
      var key =
          Secp256k1.get().ecdsaRecover(rs, domain.digestOf(commitment).toArray(), signature[V]);
      var canonical = new SignedCommitment(commitment, ByteString.copyFrom(signature));
      return new SignerRecovery.Signed(SigningKey.addressOf(key), canonical, malleated);
    } catch (Secp256k1Exception | IllegalArgumentException e) {
      // Invalid signature: r is not the x coordinate of a curve point, or r or s is out of range.
      return new SignerRecovery.Unrecoverable(String.valueOf(e.getMessage()));
    }
  }
}
