/** Starts real Kafka, Postgres and Ethereum nodes for the devnet and for tests. */
package network.superblock.embedded;
