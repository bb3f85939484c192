/** The devnet's public test keys, which sign transactions with default fees. */
package network.superblock.devnet.chain;
