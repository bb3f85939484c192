/** Defines Ethereum's blocks, receipts and call traces. */
package network.superblock.ethereum.block;
