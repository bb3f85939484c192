/** Starts the whole network on one machine. */
package network.superblock.devnet;
