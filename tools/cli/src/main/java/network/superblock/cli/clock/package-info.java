/** Reads the system clock for the command line. */
package network.superblock.cli.clock;
