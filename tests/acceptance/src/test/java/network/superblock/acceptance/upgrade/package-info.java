/**
 * Checks that this build opens what the last release stored, and runs the programs written for it.
 */
package network.superblock.acceptance.upgrade;
