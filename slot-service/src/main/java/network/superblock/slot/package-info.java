/**
 * Runs a replica of the publisher, as leader or follower. The slot topic is its only store, and it
 * acts on a record only after Kafka has acknowledged it.
 */
package network.superblock.slot;
