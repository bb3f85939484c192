/**
 * The queue admits and ranks xTs, offers them to the publisher and tracks their status. See
 * docs/protocol.md, "The life of an xT".
 *
 * <p>The queue stores each xT before answering the user, and marks it before it may be offered. A
 * new leader plans the marked xTs again. One transaction stores a record's effects and the next
 * offset.
 */
package network.superblock.xtqueue;
