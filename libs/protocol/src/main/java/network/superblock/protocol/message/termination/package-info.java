/**
 * What the leader and the two sequencers sign so that an instance can end without the leader. See
 * docs/spec/termination.md.
 */
package network.superblock.protocol.message.termination;
