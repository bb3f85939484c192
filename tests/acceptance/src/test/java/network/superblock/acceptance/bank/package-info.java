/** The bank test: the market trades while processes are stopped, killed and paused. */
package network.superblock.acceptance.bank;
