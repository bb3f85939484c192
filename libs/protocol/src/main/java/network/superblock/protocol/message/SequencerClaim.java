package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;

/**
 * A process becomes the rollup's one sequencer. It writes this to the vote topic and to the block
 * topic before anything else; from there on readers drop what comes with a lower term.
 *
 * @param process the process's name
 */
public record SequencerClaim(ChainId chain, Term term, String process) implements ProtocolMessage {}
