package network.superblock.preconfirmation.lookahead;

import network.superblock.preconfirmation.ssz.UInt256;

/** Names the signer of a slot. It answers from memory and is safe for any thread. */
@FunctionalInterface
public interface Lookahead {

  /**
   * Returns the turn that covers a block's time and ends at the given time.
   *
   * @param timestamp the block's, seconds since 1970
   * @param submissionWindowEnd the slot's end as the commitment states it
   */
  Turn turnOf(UInt256 timestamp, UInt256 submissionWindowEnd);
}
