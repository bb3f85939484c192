/** Kills, pauses and disconnects service processes at critical moments. */
package network.superblock.acceptance.crash;
