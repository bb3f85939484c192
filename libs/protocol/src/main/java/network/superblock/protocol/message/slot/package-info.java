/** Defines the state snapshot and Kafka offsets that the publisher writes at each slot's start. */
package network.superblock.protocol.message.slot;
