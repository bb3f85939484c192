/** Checks the links, names and code samples in the handbook. */
package network.superblock.deploy.docs;
