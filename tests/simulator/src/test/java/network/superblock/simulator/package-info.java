/** Simulates the whole network and its faults in one thread, driven by one seed. */
package network.superblock.simulator;
