/** Builds and runs real OP Stack rollups on an anvil L1, with hooks for fault injection. */
package network.superblock.embedded.opstack;
