/** Checks the deployment files without a cluster or a container engine. */
package network.superblock.deploy;
