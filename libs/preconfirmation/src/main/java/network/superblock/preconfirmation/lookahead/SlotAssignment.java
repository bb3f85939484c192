package network.superblock.preconfirmation.lookahead;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** The result of looking up a slot's signer in the schedule. */
public sealed interface SlotAssignment {

  record Known(Address signer, UInt256 windowEnd) implements SlotAssignment {}

  /** The signer schedule does not cover the requested time yet, or has not been loaded. */
  record Unknown() implements SlotAssignment {}

  /** No signer can be valid at this time, because it is before genesis or the slot is vacant. */
  record Impossible() implements SlotAssignment {}
}
