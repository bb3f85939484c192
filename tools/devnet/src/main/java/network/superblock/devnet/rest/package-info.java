/** Calls the network's REST API as a user would. */
package network.superblock.devnet.rest;
