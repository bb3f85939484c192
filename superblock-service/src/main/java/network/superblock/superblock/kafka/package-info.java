/** Reads the slot topic and writes the superblock topic. */
package network.superblock.superblock.kafka;
