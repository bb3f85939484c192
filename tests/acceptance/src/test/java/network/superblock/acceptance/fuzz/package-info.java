/** Sends random programs and transactions to a network on geth. */
package network.superblock.acceptance.fuzz;
