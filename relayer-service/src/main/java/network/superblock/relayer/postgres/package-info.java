/** Stores orders, sponsored transactions and their xTs. */
package network.superblock.relayer.postgres;
