/** Holds the relayer's signing keys, and reads their balances. */
package network.superblock.relayer.keys;
