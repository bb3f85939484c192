/** Receives and prints OpenTelemetry spans. */
package network.superblock.cli.trace;
