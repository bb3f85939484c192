/** Simulates Kafka's partitions and the connections to them. */
package network.superblock.simulator.kafka;
