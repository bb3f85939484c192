/** Reads the publisher's input topics and writes the slot topic. */
package network.superblock.slot.kafka;
