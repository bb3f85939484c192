/** Defines the state snapshot and Kafka offsets that the leader writes at each slot's start. */
package network.superblock.protocol.message.slot;
