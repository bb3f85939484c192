/** Assembles one simulated network with its users, faults and dishonest members. */
package network.superblock.simulator.world;
