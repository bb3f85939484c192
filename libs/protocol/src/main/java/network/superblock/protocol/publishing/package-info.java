/** Checks superblocks, and decides what to send to L1. See docs/protocol.md, "L1". */
package network.superblock.protocol.publishing;
