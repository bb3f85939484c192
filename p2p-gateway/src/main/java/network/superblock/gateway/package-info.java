/**
 * The gateway connects our network with the preconfirmation network. Without {@code
 * superblock.network} and {@code superblock.identity} it runs without Kafka.
 *
 * <p>It stores a commitment and its list in Postgres before it gossips them or writes them to
 * Kafka. When it reads a record from Kafka, it marks the record as known, then gossips it, and then
 * stores the offset.
 *
 * <p>A sequencer signs one preconfirmation for each accepted block. Its gateway checks, stores and
 * gossips it. Peers check its signer and its parent, then forward it. Gateways also copy their
 * peers' preconfirmations to Kafka, but never gossip such copies, so no loop can form.
 *
 * <p>A gateway serves a late preconfirmation only on request. If a block's preconfirmation is
 * missing, the gateway holds the later ones until L1 finalizes that block. Gateways then delete the
 * older preconfirmations.
 *
 * <p>Its threads are libp2p's event loops, one for gossip, and one writer for each chain.
 */
@NullMarked
package network.superblock.gateway;

import org.jspecify.annotations.NullMarked;
