/** The CLI's entry point. Each group of subcommands has a package of its own. */
package network.superblock.cli;
