/** Runs the real block validator on a simulated database, topics and verifying clients. */
package network.superblock.simulator.store;
