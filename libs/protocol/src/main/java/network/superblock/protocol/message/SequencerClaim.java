package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;

/**
 * A process's claim to be the rollup's only active sequencer. It is the process's first record in
 * the vote and block topics; consumers then drop records with a lower term.
 *
 * @param process the process's name
 */
public record SequencerClaim(ChainId chain, Term term, String process) implements ProtocolMessage {}
