/** Keeps the recent slots for the API. Every replica builds them from the log. */
package network.superblock.slot.status;
