/**
 * Connects gossip with the topics {@code preconf.commitment} and {@code preconf.txlist}.
 *
 * <p>The gateway checks, stores and gossips its sequencers' records before it advances its offset.
 * It logs and skips invalid ones, and never gossips a record that a gateway wrote.
 *
 * <p>It writes to Kafka the commitments that it accepts from peers or over REST, with their lists.
 * It first reads both topics to their end, and skips commitments that Kafka already has. Two
 * gateways that receive a commitment at the same time may both write it.
 */
@NullMarked
package network.superblock.gateway.kafka;

import org.jspecify.annotations.NullMarked;
