/** Checks the code samples in the handbook. */
package network.superblock.deploy.docs;
