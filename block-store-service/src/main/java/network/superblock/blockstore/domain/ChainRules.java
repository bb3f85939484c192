package network.superblock.blockstore.domain;

import java.time.Duration;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;

/**
 * How a rollup's blocks are judged.
 *
 * @param checkedBy {@code VERIFYING_CLIENT} if there is one for the rollup: then no block is
 *     accepted before it has executed it
 * @param clockTolerance how long before its timestamp a block may be sent
 */
public record ChainRules(
    BlockCheck check, CheckedBy checkedBy, Duration clockTolerance, RollupKind kind) {

  public ChainRules {
    if (clockTolerance.isNegative()) {
      throw new IllegalArgumentException("clock tolerance must not be negative");
    }
  }

  /** Makes the rules for a rollup on our own clock. */
  public ChainRules(BlockCheck check, CheckedBy checkedBy, Duration clockTolerance) {
    this(check, checkedBy, clockTolerance, RollupKind.OWN_CLOCK);
  }
}
