package network.superblock.blockstore.domain.validation;

import network.superblock.protocol.message.L2Block;

/**
 * Checks one block from its message alone. {@link BlockValidation} checks real blocks, and the
 * simulator has its own implementation.
 */
public interface BlockCheck {

  BlockValidity check(ExpectedBlock expected, L2Block block);

  /**
   * Checks an OP block that breaks a rule about xTs, and that nobody can replace. A valid result
   * names the peers that the block may have disturbed, and changes no mailbox root. By default the
   * block gets the ordinary check.
   */
  default BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return check(expected, block);
  }
}
