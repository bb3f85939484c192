/** Signs transactions and sends them to one of the devnet's Ethereum nodes. */
package network.superblock.devnet.chain;
