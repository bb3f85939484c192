/** Signs and sends devnet transactions with publicly known test keys. */
package network.superblock.devnet.chain;
