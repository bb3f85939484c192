/** Shares the relayer's signing keys among its callers. */
package network.superblock.relayer.domain.keys;
