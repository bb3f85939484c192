/** Defines the values that travel with a rollup's block, or with the verdict on it. */
package network.superblock.protocol.message.block;
