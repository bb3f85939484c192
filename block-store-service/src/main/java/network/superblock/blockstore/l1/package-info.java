/** Reads the rollup registry on L1 for the block store. */
package network.superblock.blockstore.l1;
