/** Checks the compose file and the images' health check without a container engine. */
package network.superblock.deploy.compose;
