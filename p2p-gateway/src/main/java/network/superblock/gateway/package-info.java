/**
 * The gateway connects our network with the preconfirmation network. Without {@code
 * superblock.network} and {@code superblock.identity} it runs without Kafka.
 *
 * <p>It stores a preconfirmation and its transaction list in Postgres before it gossips them or
 * writes them to Kafka. When it reads a record from Kafka, it notes that Kafka already has it, then
 * gossips it, and then stores the offset.
 *
 * <p>A sequencer signs one preconfirmation for each accepted block. Its gateway checks, stores and
 * gossips it. Peers check its signer and its parent, then forward it. Gateways also copy their
 * peers' preconfirmations to Kafka, but never gossip such copies, so no loop can form.
 *
 * <p>A preconfirmation that arrives too late to be gossiped is still served to peers that request
 * it. If a block's preconfirmation is missing, the gateway keeps those of later blocks pending
 * until L1 finalizes that block. Preconfirmations older than the finalized block are deleted.
 *
 * <p>Its threads are libp2p's event loops, one for gossip, and one writer for each chain.
 */
@NullMarked
package network.superblock.gateway;

import org.jspecify.annotations.NullMarked;
