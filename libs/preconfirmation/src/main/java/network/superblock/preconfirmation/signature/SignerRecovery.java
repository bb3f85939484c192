package network.superblock.preconfirmation.signature;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of recovering a commitment's signer. */
public sealed interface SignerRecovery {

  /**
   * A recovered signer, which must still be checked against the schedule.
   *
   * @param canonical the commitment with a low-s signature, the only form stored and served
   * @param malleated whether it arrived with a high-s signature, which anyone can derive
   */
  record Signed(Address signer, SignedCommitment canonical, boolean malleated)
      implements SignerRecovery {}

  record Unrecoverable(String detail) implements SignerRecovery {}
}
