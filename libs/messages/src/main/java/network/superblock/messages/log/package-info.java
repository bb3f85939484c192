/** Consumed Kafka records, and a consumer's position in the topics. */
package network.superblock.messages.log;
