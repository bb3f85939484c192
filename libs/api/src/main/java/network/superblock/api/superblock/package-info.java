/** The records of superblocks and of their way to L1. */
package network.superblock.api.superblock;
