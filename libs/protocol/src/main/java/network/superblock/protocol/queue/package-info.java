/**
 * Decides the admission, rank, offers and status of xTs. See docs/protocol.md, "The life of an xT".
 */
package network.superblock.protocol.queue;
