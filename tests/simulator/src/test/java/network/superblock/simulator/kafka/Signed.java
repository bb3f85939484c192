package network.superblock.simulator.kafka;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;

/**
 * What a sequencer wrote.
 *
 * @param signer the rollup whose key signed it
 * @param term the sequencer's, as in its claim
 */
public record Signed(ChainId signer, Term term, ProtocolMessage message) {}
