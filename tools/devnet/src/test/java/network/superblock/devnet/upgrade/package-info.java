/** Records and loads the topics, tables and chains of an earlier version. */
package network.superblock.devnet.upgrade;
