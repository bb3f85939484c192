package network.superblock.protocol.binding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;

/**
 * A signer's request to cancel an xT: a wallet's {@code personal_sign} (EIP-191) of a message that
 * contains the binding hash. See docs/spec/queue.md, "Cancellation".
 *
 * @param bytes r, s and v, 65 bytes as wallets return them; any other format recovers no signer
 */
public record CancellationSignature(Bytes bytes) {

  private static final int FIRST_V = 27;
  private static final int S = 32;

  /** Returns the text that a user's wallet shows and signs to cancel an xT. */
  public static String text(Hash32 bindingHash) {
    return "Cancel the Superblock xT with the binding hash " + bindingHash;
  }

  public static CancellationSignature sign(Hash32 bindingHash, Signer key) {
    var rs = key.signHashOf(content(bindingHash)).bytes().toArray();
    var v = (byte) (rs[S] < 0 ? FIRST_V + 1 : FIRST_V);
    rs[S] &= 0x7f;
    return new CancellationSignature(Bytes.of(rs).concat(Bytes.of(v)));
  }

  /**
   * Recovers the address that signed the cancellation. The caller must check that this address also
   * signed the xT.
   */
  public Optional<Address> signerFor(Hash32 bindingHash) {
    if (bytes.size() != Signature.SIZE + 1 || bytes.get(S) < 0) {
      return Optional.empty();
    }
    // Accept a signature's recovery id v as 27 or 28, or as 0 or 1 from some hardware wallets.
    var v = bytes.get(Signature.SIZE);
    var parity = v >= FIRST_V ? v - FIRST_V : v;
    if (parity != 0 && parity != 1) {
      return Optional.empty();
    }
    return Signature.ofParts(bytes.slice(0, Signature.SIZE).toArray(), parity == 1)
        .signerOf(Keccak256.hash(content(bindingHash)));
  }

  private static Bytes content(Hash32 bindingHash) {
    var text = text(bindingHash);
    return Bytes.of(("\u0019Ethereum Signed Message:\n" + text.length() + text).getBytes(UTF_8));
  }
}
