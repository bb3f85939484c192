/**
 * Runs a rollup's legs of one bundle, and casts and withdraws its votes on that bundle.
 *
 * <p>{@link XtVoting} sends the votes. {@link StalePlans} keeps an abort vote from blaming an xT if
 * the chain state has changed since the queue simulated it.
 */
package network.superblock.sequencer.domain.voting;
