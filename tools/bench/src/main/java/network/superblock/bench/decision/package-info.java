/** Measures how fast slot-service decides xTs, with scripted sequencers and a real broker. */
package network.superblock.bench.decision;
