/** Advances simulated time and schedules the simulated processes. */
package network.superblock.simulator.clock;
