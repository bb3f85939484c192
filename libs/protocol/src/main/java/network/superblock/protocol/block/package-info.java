/**
 * Defines the attributes, limits and faults of blocks, which sequencers, execution clients and the
 * block store share.
 */
package network.superblock.protocol.block;
