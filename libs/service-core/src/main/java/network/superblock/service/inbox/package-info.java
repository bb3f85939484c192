/** Processes a service's messages and timers in order, on one thread. */
package network.superblock.service.inbox;
