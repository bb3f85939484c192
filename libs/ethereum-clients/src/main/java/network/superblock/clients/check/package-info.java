/** Tells a rollup's team whether its execution client can do all that we need. */
package network.superblock.clients.check;
