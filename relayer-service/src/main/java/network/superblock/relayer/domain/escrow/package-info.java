/** Finds on-chain orders, and decides when each is filled or refunded. */
package network.superblock.relayer.domain.escrow;
