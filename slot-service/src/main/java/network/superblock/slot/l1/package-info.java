/** Reads the rollup registry on L1 for the publisher. */
package network.superblock.slot.l1;
