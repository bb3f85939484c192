/** Predicts whether an xT would commit if it started now. */
package network.superblock.xtqueue.simulation;
