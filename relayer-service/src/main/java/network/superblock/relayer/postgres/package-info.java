/** Stores the orders and their xTs. */
package network.superblock.relayer.postgres;
