/** Signs and writes Kafka records, and reads and verifies them, in order. */
package network.superblock.service.kafka;
