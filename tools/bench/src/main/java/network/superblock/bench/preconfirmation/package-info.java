/** Measures how fast preconfirmations travel by gossip. */
package network.superblock.bench.preconfirmation;
