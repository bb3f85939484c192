package network.superblock.blockstore.domain;

import java.time.Duration;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;

/**
 * The settings for validating one rollup's blocks.
 *
 * @param checkedBy {@code VERIFYING_CLIENT} if a client must re-execute each block before it is
 *     accepted
 * @param clockTolerance how long before its timestamp a block may be sent
 */
public record ChainRules(
    BlockCheck check, CheckedBy checkedBy, Duration clockTolerance, RollupKind kind) {

  public ChainRules {
    if (clockTolerance.isNegative()) {
      throw new IllegalArgumentException("clock tolerance must not be negative");
    }
  }

  /** Creates the validation rules for a standalone rollup. */
  public ChainRules(BlockCheck check, CheckedBy checkedBy, Duration clockTolerance) {
    this(check, checkedBy, clockTolerance, RollupKind.STANDALONE);
  }
}
