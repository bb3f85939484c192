/** Finds an xT's messages before any rollup votes on it. See docs/protocol.md, "Simulation". */
package network.superblock.protocol.planning;
