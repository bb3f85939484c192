/** Decides what happens next to an order or a sponsored transaction, without any I/O. */
package network.superblock.relayer.domain;
