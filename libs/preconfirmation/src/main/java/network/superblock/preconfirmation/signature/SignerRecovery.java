package network.superblock.preconfirmation.signature;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of recovering the signer's address from a preconfirmation's signature. */
public sealed interface SignerRecovery {

  /**
   * A preconfirmation's recovered signer, not yet compared with the slot's scheduled signer.
   *
   * @param canonical the commitment with a low-s signature, the only form stored and served
   * @param malleated whether it arrived with a high-s signature, which anyone can derive
   */
  record Signed(Address signer, SignedCommitment canonical, boolean malleated)
      implements SignerRecovery {}

  record Unrecoverable(String detail) implements SignerRecovery {}
}
