package network.superblock.preconfirmation.lookahead;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A schedule's answer for a slot. */
public sealed interface Turn {

  record Known(Address signer, UInt256 windowEnd) implements Turn {}

  /** The schedule does not reach that far, or is not there yet. */
  record Unknown() implements Turn {}

  /** There is no such slot, and there will not be: before genesis, or between the slots. */
  record Impossible() implements Turn {}
}
