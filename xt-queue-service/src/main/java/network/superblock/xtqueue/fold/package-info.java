/** Applies each record of the network's log to the queue exactly once. */
package network.superblock.xtqueue.fold;
