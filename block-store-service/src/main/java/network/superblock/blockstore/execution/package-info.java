/** Sends blocks to the rollups' verifying clients. */
package network.superblock.blockstore.execution;
