/** Ethereum's basic values. Nothing in this module does I/O or knows our protocol. */
package network.superblock.ethereum;
