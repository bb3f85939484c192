/** Reads and calls the settlement contract on L1. */
package network.superblock.superblock.l1;
