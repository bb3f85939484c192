/** Drives the client libraries that people use against a network. */
package network.superblock.acceptance.wallets;
