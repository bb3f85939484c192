/** Finds an xT's messages before any rollup votes on it. See docs/protocol.md, "Plans". */
package network.superblock.protocol.planning;
