/** Defines the values with which a slot opens, and the lanes of its offers. */
package network.superblock.protocol.message.slot;
