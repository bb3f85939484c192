/** Runs a leg of an xT on an execution client, and reads what it did to the mailbox. */
package network.superblock.clients.simulation;
