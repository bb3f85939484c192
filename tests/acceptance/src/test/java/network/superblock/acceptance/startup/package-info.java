/** Starts networks as the README, the image and the compose file do, and starts them again. */
package network.superblock.acceptance.startup;
