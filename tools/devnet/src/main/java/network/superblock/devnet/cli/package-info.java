/** Defines the program's entry point and the commands that run a devnet. */
package network.superblock.devnet.cli;
