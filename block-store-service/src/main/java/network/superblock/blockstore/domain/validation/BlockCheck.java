package network.superblock.blockstore.domain.validation;

import network.superblock.protocol.message.L2Block;

/**
 * Validates a block using only the data that its sequencer sent, without executing it. {@link
 * BlockValidation} checks real blocks, and the simulator has its own implementation.
 */
public interface BlockCheck {

  BlockValidity check(ExpectedBlock expected, L2Block block);

  /**
   * Checks whether an OP block with invalid xTs is otherwise valid. The rollup cannot replace such
   * a block, so it is accepted, but its xTs do not count as included. A valid result lists the peer
   * rollups that may be affected, and changes no mailbox root. Defaults to {@link #check}.
   */
  default BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return check(expected, block);
  }
}
