/** Reads the rollup registry on L1 for the queue. */
package network.superblock.xtqueue.l1;
