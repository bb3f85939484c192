/**
 * Determines which records of the slot log come from the legitimate leader. See docs/spec/log.md,
 * "Leadership and the log".
 */
package network.superblock.protocol.leadership;
