/** Stores blocks, verdicts, settlement and events in Postgres. */
package network.superblock.blockstore.postgres;
