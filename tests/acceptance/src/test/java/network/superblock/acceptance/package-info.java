/** Tests the whole network as its users see it. */
package network.superblock.acceptance;
