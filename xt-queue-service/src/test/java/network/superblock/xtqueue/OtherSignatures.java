package network.superblock.xtqueue;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;

/** Makes valid signatures that differ from the usual ones: its ECDSA nonce is always 1. */
record OtherSignatures(SigningKey key) implements Signer {

  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  /** The x coordinate of the curve's generator, whose y is even. */
  private static final BigInteger R =
      new BigInteger("79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798", 16);

  @Override
  public Address address() {
    return key.address();
  }

  @Override
  public Signature sign(Hash32 digest) {
    var secret = new BigInteger(key.exportHex(), 16);
    var s = new BigInteger(1, digest.toArray()).add(R.multiply(secret)).mod(ORDER);
    var low = s.min(ORDER.subtract(s));
    return Signature.ofParts(
        Bytes.fromHex("%064x%064x".formatted(R, low)).toArray(), !low.equals(s));
  }

  @Override
  public Signature signHashOf(Bytes content) {
    return sign(Keccak256.hash(content));
  }
}
