/** Decides what the relayer does next, without any I/O. Start at {@code Relayer}. */
package network.superblock.relayer.domain;
