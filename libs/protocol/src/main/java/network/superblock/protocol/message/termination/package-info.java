/**
 * The signed statements that let two sequencers end an instance without the leader. See
 * docs/spec/termination.md.
 */
package network.superblock.protocol.message.termination;
