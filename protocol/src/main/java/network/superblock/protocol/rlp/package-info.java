/** Encodes and strictly decodes Ethereum's RLP. */
package network.superblock.protocol.rlp;
