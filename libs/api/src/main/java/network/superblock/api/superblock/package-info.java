/** The API records of superblocks and their publication on L1. */
package network.superblock.api.superblock;
