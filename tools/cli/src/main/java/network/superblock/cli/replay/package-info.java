/** Replays the slot topic and restores its lost records. */
package network.superblock.cli.replay;
