package network.superblock.preconfirmation.lookahead;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** Assigns every slot to one signer. For tests only. */
public record NoopLookahead(Address signer) implements Lookahead {

  @Override
  public SlotAssignment assignmentOf(UInt256 timestamp, UInt256 submissionWindowEnd) {
    return new SlotAssignment.Known(signer, submissionWindowEnd);
  }
}
