package network.superblock.sequencer.domain.standalone;

import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockAttributes;

/**
 * Plans each block's time and attributes, as op-node does in the OP Stack.
 *
 * @param blockTime whole seconds, so that the blocks of all rollups are due at the same moments
 */
public record BlockClock(Duration blockTime, Address feeRecipient) {

  /** After downtime of up to this length, the rollup builds every block that it missed. */
  private static final Duration MAX_CATCH_UP = Duration.ofMinutes(1);

  public BlockClock {
    if (!blockTime.isPositive() || !blockTime.equals(blockTime.truncatedTo(SECONDS))) {
      throw new IllegalArgumentException("block time must be whole seconds: " + blockTime);
    }
  }

  /** Returns the attributes of the block after {@code head}, which is due at their timestamp. */
  public BlockAttributes after(BlockRef head, Instant timestamp, Instant now) {
    var next = timestamp.plus(blockTime);
    if (next.isBefore(now.minus(MAX_CATCH_UP))) {
      var missed = Duration.between(timestamp, now).dividedBy(blockTime);
      next = timestamp.plus(blockTime.multipliedBy(missed));
    }
    return BlockAttributes.after(head, next, feeRecipient);
  }
}
