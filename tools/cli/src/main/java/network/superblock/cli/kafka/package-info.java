/** Sets up Kafka's topics, and decodes, replays and restores their records. */
package network.superblock.cli.kafka;
