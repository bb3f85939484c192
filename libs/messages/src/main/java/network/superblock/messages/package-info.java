/** Converts between bytes and protocol types. See docs/spec/messages.md, "Messages". */
package network.superblock.messages;
