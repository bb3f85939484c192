/** Holds what all commands share: options, output, waiting, errors and exit codes. */
package network.superblock.cli.command;
