package network.superblock.preconfirmation.lookahead;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/**
 * A preconfirmation signer schedule with fixed-length slots, assigned round-robin from genesis. A
 * slot contains the timestamps after its start, up to and including its end.
 *
 * @param genesis when the first slot begins, seconds since 1970
 * @param slotSeconds a slot's length
 * @param signers the signers, in round-robin order
 */
public record FixedLookahead(long genesis, long slotSeconds, List<Address> signers)
    implements Lookahead {

  public FixedLookahead {
    signers = List.copyOf(signers);
    if (genesis < 0) {
      throw new IllegalArgumentException("genesis must not be negative");
    }
    if (slotSeconds <= 0) {
      throw new IllegalArgumentException("the slot length must be positive");
    }
    if (signers.isEmpty()) {
      throw new IllegalArgumentException("at least one signer is required");
    }
  }

  @Override
  public SlotAssignment assignmentOf(UInt256 timestamp, UInt256 submissionWindowEnd) {
    var time = timestamp.saturated();
    if (time < genesis) {
      return new SlotAssignment.Impossible();
    }
    var slot = Math.floorDiv(time - genesis - 1, slotSeconds);
    var begin = genesis + slot * slotSeconds;
    // A peer may send a block timestamp so large that its slot's end time would overflow.
    if (begin > Long.MAX_VALUE - slotSeconds) {
      return new SlotAssignment.Impossible();
    }
    var signer = signers.get(Math.floorMod(slot, signers.size()));
    return new SlotAssignment.Known(signer, UInt256.of(begin + slotSeconds));
  }
}
