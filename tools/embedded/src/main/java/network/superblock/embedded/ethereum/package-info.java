/** Starts and supervises anvil and geth processes. */
package network.superblock.embedded.ethereum;
