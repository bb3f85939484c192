/** Options, output, polling, errors and exit codes shared by all commands. */
package network.superblock.cli.command;
