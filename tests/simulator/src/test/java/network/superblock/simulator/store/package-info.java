/** Runs the real block judge on a simulated database, topics and verifying clients. */
package network.superblock.simulator.store;
