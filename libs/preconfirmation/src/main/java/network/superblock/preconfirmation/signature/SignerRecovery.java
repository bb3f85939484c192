package network.superblock.preconfirmation.signature;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of recovering a commitment's signer. */
public sealed interface SignerRecovery {

  /**
   * The signature yields an address, which must still be compared with the schedule.
   *
   * @param canonical the commitment with the lower s, the only form that is kept and served
   * @param malleated whether it came with the higher s, which anyone can make of the lower one
   */
  record Signed(Address signer, SignedCommitment canonical, boolean malleated)
      implements SignerRecovery {}

  record Unrecoverable(String detail) implements SignerRecovery {}
}
