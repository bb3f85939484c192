/** Writes offers to Kafka, and reads requests and the network's log. */
package network.superblock.xtqueue.kafka;
