package network.superblock.blockstore.domain.validation;

import network.superblock.protocol.message.L2Block;

/**
 * Checks one block from its message alone. {@link BlockValidation} checks real blocks, and the
 * simulator has its own implementation.
 */
public interface BlockCheck {

  BlockValidity check(ExpectedBlock expected, L2Block block);

  /**
   * Checks an OP block that violates an xT rule but cannot be replaced. A valid result lists the
   * peer rollups that the block may have affected, and changes no mailbox root. Defaults to the
   * regular check.
   */
  default BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return check(expected, block);
  }
}
