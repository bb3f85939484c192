/** Elects the publisher's leader. See docs/protocol.md, "Leadership and the log". */
package network.superblock.protocol.leadership;
