package network.superblock.api.xt;

import network.superblock.ethereum.Bytes;
import network.superblock.protocol.binding.WithdrawalSignature;

/** The body of a signer's withdrawal. See {@link WithdrawalSignature}. */
public record SignedWithdrawal(Bytes signature) {

  public SignedWithdrawal {
    if (signature == null) {
      throw new IllegalArgumentException("signature is missing or null");
    }
  }
}
