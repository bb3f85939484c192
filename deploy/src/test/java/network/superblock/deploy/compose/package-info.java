/** Checks the compose file and the Dockerfiles without a container engine. */
package network.superblock.deploy.compose;
