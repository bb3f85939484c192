package network.superblock.blockstore.domain.validation;

import network.superblock.protocol.message.L2Block;

/**
 * Validates a block using only the data that its sequencer sent, without executing it. {@link
 * BlockValidation} checks real blocks, and the simulator has its own implementation.
 */
public interface BlockCheck {

  BlockValidity check(ExpectedBlock expected, L2Block block);

  /**
   * Validates an OP block while ignoring its xTs, after {@link #check} has found them invalid. An
   * OP rollup cannot replace such a block, so the block store accepts it if the rest is valid. The
   * result lists the other rollups that the xTs may affect, and leaves the mailbox roots unchanged.
   */
  default BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return check(expected, block);
  }
}
