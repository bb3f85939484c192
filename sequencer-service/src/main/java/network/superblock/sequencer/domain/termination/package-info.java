/**
 * Lets the two sequencers of an instance finish it when the leader does not respond. {@link
 * Termination} holds the rules of docs/spec/termination.md, {@link PairInstance} what this process
 * has said in the latest instance, and {@link KnownOutcomes} what it can tell a partner that lags.
 */
package network.superblock.sequencer.domain.termination;
