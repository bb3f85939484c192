/** Builds and runs real OP Stack rollups on an anvil L1, with handles for faults. */
package network.superblock.embedded.opstack;
