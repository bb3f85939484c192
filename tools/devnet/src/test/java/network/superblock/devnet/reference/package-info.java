/** Generates the pages of the handbook's reference that come from Java. */
package network.superblock.devnet.reference;
