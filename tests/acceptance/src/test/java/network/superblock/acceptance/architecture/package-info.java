/** Checks the rules for all modules, and that the documents match the code. */
package network.superblock.acceptance.architecture;
