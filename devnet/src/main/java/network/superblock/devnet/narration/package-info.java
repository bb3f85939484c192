/** Prints a line for each event in the network. */
package network.superblock.devnet.narration;
