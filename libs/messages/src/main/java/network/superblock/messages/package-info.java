/** Converts between bytes and protocol types. See docs/protocol.md, "Messages". */
package network.superblock.messages;
