/** Stores superblocks, L1 transactions and events in Postgres. */
package network.superblock.superblock.postgres;
