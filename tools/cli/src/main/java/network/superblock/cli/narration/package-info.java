/** Prints the network's messages as text or JSON. */
package network.superblock.cli.narration;
