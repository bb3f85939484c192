/** Assembles the command line. Each group of commands has a package of its own. */
package network.superblock.cli;
