/** Simulates the queue of xTs and the statuses that users see. */
package network.superblock.simulator.queue;
