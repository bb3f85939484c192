/** Encodes and strictly decodes Ethereum's RLP. */
package network.superblock.ethereum.rlp;
