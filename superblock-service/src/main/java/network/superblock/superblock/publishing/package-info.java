/** Decides what to send to L1, without a clock or I/O. See docs/protocol.md, "L1". */
package network.superblock.superblock.publishing;
