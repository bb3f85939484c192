/** Runs many seeds of the simulator, and measures it on good and bad connections. */
package network.superblock.bench.simulation;
