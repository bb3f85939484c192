/** Defines the commands that users and operators run against a network. */
package network.superblock.cli;
