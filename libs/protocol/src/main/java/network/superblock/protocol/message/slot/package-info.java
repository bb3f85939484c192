/** Defines the values with which a slot opens. */
package network.superblock.protocol.message.slot;
