/**
 * Bridges the gossip network and the Kafka topics {@code preconf.commitment}, for preconfirmations,
 * and {@code preconf.txlist}, for their transaction lists.
 *
 * <p>From Kafka, the gateway validates, stores and gossips each sequencer's record before it
 * advances its offset. It logs and skips invalid records, and never gossips one that a gateway
 * wrote.
 *
 * <p>To Kafka, it writes the preconfirmations and lists that it accepts from peers or over REST. To
 * avoid duplicates, it first reads both topics to their end. Two gateways that receive a
 * preconfirmation at the same time may still both write it.
 */
@NullMarked
package network.superblock.gateway.kafka;

import org.jspecify.annotations.NullMarked;
