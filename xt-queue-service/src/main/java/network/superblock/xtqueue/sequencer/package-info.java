/** Calls the rollups' sequencers for the queue. */
package network.superblock.xtqueue.sequencer;
