/**
 * Runs a rollup's legs of one bundle, and casts and withdraws its votes on that bundle.
 *
 * <p>{@link XtVoting} sends the votes. A leg may fail only because its plan was made on another
 * state, and then {@link StalePlans} excuses it.
 */
package network.superblock.sequencer.domain.voting;
