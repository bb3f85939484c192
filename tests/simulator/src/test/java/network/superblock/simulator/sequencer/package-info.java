/** Runs the real sequencer class on simulated clocks, topics and execution clients. */
package network.superblock.simulator.sequencer;
