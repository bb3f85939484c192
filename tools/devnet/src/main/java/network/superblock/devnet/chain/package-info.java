/** Holds the devnet's public test keys, which sign transactions with its usual fees. */
package network.superblock.devnet.chain;
