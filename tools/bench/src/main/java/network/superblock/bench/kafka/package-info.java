/** Reads and writes a network's topics with plain Kafka clients. */
package network.superblock.bench.kafka;
