package network.superblock.ethereum.signature;

import fr.acinq.secp256k1.Secp256k1;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/** A secp256k1 private key. Neither {@code toString} nor an error message reveals it. */
public final class SigningKey implements Signer {

  private static final int SIZE = 32;

  private final byte[] secret;
  private final Address address;

  private SigningKey(byte[] secret) {
    this.secret = secret;
    this.address = addressOf(Secp256k1.get().pubkeyCreate(secret));
  }

  /**
   * Parses a private key from 64 hex digits, with or without {@code 0x}.
   *
   * @throws IllegalArgumentException if they are not a private key
   */
  public static SigningKey fromHex(String hex) {
    var secret = HexSecret.parse("a private key", hex);
    if (!Secp256k1.get().secKeyVerify(secret)) {
      throw new IllegalArgumentException("not a private key of secp256k1");
    }
    return new SigningKey(secret);
  }

  public static SigningKey generate(SecureRandom random) {
    var secret = new byte[SIZE];
    do {
      random.nextBytes(secret);
    } while (!Secp256k1.get().secKeyVerify(secret));
    return new SigningKey(secret);
  }

  @Override
  public Address address() {
    return address;
  }

  /** Signs deterministically (RFC 6979), with the lower of the two possible s. */
  @Override
  public Signature sign(Hash32 digest) {
    var rs = Secp256k1.get().sign(digest.toArray(), secret);
    var even = Signature.of(rs, false);
    return even.signerOf(digest).filter(address::equals).isPresent()
        ? even
        : Signature.of(rs, true);
  }

  @Override
  public Signature signHashOf(Bytes content) {
    return sign(Hash32.of(Keccak256.hash(content.toArray())));
  }

  /** Exports the private key in hex. Use it only to write a key file. */
  public String exportHex() {
    return HexFormat.of().formatHex(secret);
  }

  @Override
  public String toString() {
    return "SigningKey[" + address + "]";
  }

  /** Returns the address of a public key in SEC 1 form, compressed or not. */
  public static Address addressOf(byte[] publicKey) {
    var point = Secp256k1.get().pubkeyParse(publicKey);
    var hash = new Keccak256().update(point, 1, point.length - 1).digest();
    return Address.of(Arrays.copyOfRange(hash, 12, 32));
  }
}
