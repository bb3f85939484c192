/**
 * The queue admits and orders xTs, offers them to the publisher and tracks their status. See
 * docs/protocol.md, "The life of an xT".
 *
 * <p>It stores an xT before it answers the user, and an offer before it writes it to Kafka. A new
 * leader resends the offers. One transaction stores a record's effects and the next offset.
 */
package network.superblock.xtqueue;
