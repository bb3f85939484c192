package network.superblock.ethereum.hash;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import org.bouncycastle.crypto.digests.KeccakDigest;

/**
 * Keccak-256 as Ethereum uses it: the original padding, not that of SHA3-256.
 *
 * <p>A hasher takes its input in any number of parts. It is confined to one thread and can be used
 * again after {@link #digest()}.
 */
public final class Keccak256 {

  public static final int DIGEST_SIZE = 32;

  private final KeccakDigest keccak = new KeccakDigest(8 * DIGEST_SIZE);

  public static byte[] hash(byte[] input) {
    return new Keccak256().update(input).digest();
  }

  public static Hash32 hash(Bytes input) {
    return Hash32.of(hash(input.toArray()));
  }

  public Keccak256 update(Bytes input) {
    return update(input.toArray());
  }

  public Keccak256 update(byte[] input) {
    return update(input, 0, input.length);
  }

  public Keccak256 update(byte[] input, int offset, int length) {
    keccak.update(input, offset, length);
    return this;
  }

  public Keccak256 update(byte input) {
    keccak.update(input);
    return this;
  }

  /** Returns the digest of the input so far, and resets the hasher. */
  public byte[] digest() {
    var digest = new byte[DIGEST_SIZE];
    keccak.doFinal(digest, 0);
    return digest;
  }
}
