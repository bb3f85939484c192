/** Checks a running network, and says what is wrong and what to do. */
package network.superblock.cli.doctor;
