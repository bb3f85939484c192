/** Builds demo xTs. Some commit, and others abort on purpose. */
package network.superblock.devnet.demo;
