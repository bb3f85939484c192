package network.superblock.ethereum.signature;

import fr.acinq.secp256k1.Secp256k1;
import fr.acinq.secp256k1.Secp256k1Exception;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * A secp256k1 signature in the 64-byte form of EIP-2098: r, then s with the y parity in its highest
 * bit. The signer's address can be recovered from it.
 */
public record Signature(Bytes bytes) {

  public static final int SIZE = 64;

  private static final int S = 32;

  // Half the curve order. A larger s is rejected, because it makes signatures malleable.
  private static final Bytes MAX_S =
      Bytes.fromHex("7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0");

  public Signature {
    if (bytes.size() != SIZE) {
      throw new IllegalArgumentException("a signature has 64 bytes, not " + bytes.size());
    }
  }

  /**
   * Creates a secp256k1 signature from r, s and the y parity.
   *
   * @param rs r and s, 32 bytes each
   * @throws IllegalArgumentException if they are not 64 bytes
   */
  public static Signature ofParts(byte[] rs, boolean oddY) {
    if (rs.length != SIZE) {
      throw new IllegalArgumentException("r and s have 64 bytes");
    }
    return of(rs, oddY);
  }

  static Signature of(byte[] rs, boolean oddY) {
    var packed = rs.clone();
    if (oddY) {
      packed[S] |= (byte) 0x80;
    }
    return new Signature(Bytes.of(packed));
  }

  /**
   * Recovers the signer of {@code digest}; empty if the signature is invalid. Almost any 64 bytes
   * yield some address, so the caller must compare it with the expected one.
   */
  public Optional<Address> signerOf(Hash32 digest) {
    var rs = bytes.toArray();
    var parity = (rs[S] & 0x80) >>> 7;
    rs[S] &= 0x7f;
    if (Bytes.of(rs).slice(S, SIZE).compareTo(MAX_S) > 0) {
      return Optional.empty();
    }
    return recover(rs, digest, parity);
  }

  private static Optional<Address> recover(byte[] rs, Hash32 digest, int parity) {
    try {
      return Optional.of(
          SigningKey.addressOf(Secp256k1.get().ecdsaRecover(rs, digest.toArray(), parity)));
    } catch (Secp256k1Exception e) {
      // The signature is invalid: r is not the x coordinate of a curve point, or s is zero.
      return Optional.empty();
    }
  }
}
