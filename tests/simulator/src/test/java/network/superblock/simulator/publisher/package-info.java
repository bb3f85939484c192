/** Runs replicas of the real publisher class on simulated clocks and topics. */
package network.superblock.simulator.publisher;
