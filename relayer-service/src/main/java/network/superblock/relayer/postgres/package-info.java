/** Stores the orders, the guests and their xTs. */
package network.superblock.relayer.postgres;
