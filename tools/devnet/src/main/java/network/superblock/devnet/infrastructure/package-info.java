/** Starts and supervises Kafka, Postgres and the Ethereum nodes. */
package network.superblock.devnet.infrastructure;
