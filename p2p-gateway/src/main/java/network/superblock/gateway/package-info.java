/**
 * The gateway connects our network with the preconfirmation network. Without {@code
 * superblock.network} and {@code superblock.identity} it runs without Kafka.
 *
 * <p>It stores a commitment and its list in Postgres before it gossips them or writes them to
 * Kafka. When it reads a record from Kafka, it marks the record as known, then gossips it, and then
 * stores the offset.
 */
@NullMarked
package network.superblock.gateway;

import org.jspecify.annotations.NullMarked;
