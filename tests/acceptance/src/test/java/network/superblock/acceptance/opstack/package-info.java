/** Tests whole networks with rollups on the real op-node, op-geth and op-batcher. */
package network.superblock.acceptance.opstack;
