/**
 * The gateway connects our network with the preconfirmation network. Without {@code
 * superblock.network} and {@code superblock.identity} it runs without Kafka.
 *
 * <p>It stores a commitment and its list in Postgres before it gossips them or writes them to
 * Kafka. It marks a record from Kafka as known before it gossips it, and stores the offset last.
 */
@NullMarked
package network.superblock.gateway;

import org.jspecify.annotations.NullMarked;
