package network.superblock.api.xt;

import network.superblock.ethereum.Bytes;

/**
 * A signer's request to cancel an xT.
 *
 * @param signature a {@code personal_sign} (EIP-191) by one of the xT's signers, 65 bytes. The text
 *     is "Cancel the Superblock xT with the binding hash", a space, and the xT's {@code
 *     bindingHash} in lower-case 0x-hex
 */
public record SignedCancellation(Bytes signature) {

  public SignedCancellation {
    if (signature == null) {
      throw new IllegalArgumentException("signature is missing or null");
    }
  }
}
