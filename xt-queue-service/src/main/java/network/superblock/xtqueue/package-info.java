/**
 * The queue admits and ranks xTs, offers them to the publisher and tracks their status. See
 * docs/protocol.md, "The life of an xT".
 *
 * <p>The queue stores each xT before answering the user, and stores each offer before writing it to
 * Kafka. A new leader resends the offers. One transaction stores a record's effects and the next
 * offset.
 */
package network.superblock.xtqueue;
