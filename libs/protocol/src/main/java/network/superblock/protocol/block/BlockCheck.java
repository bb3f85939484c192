package network.superblock.protocol.block;

import network.superblock.protocol.message.L2Block;

/**
 * Checks one block from its message alone. {@link BlockValidation} checks real blocks, and the
 * simulator has its own implementation.
 */
public interface BlockCheck {

  BlockValidity check(ExpectedBlock expected, L2Block block);
}
