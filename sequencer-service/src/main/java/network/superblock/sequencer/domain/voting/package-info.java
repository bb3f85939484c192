/**
 * Runs a rollup's legs of one bundle, and casts and withdraws its votes on that bundle.
 *
 * <p>{@link XtVoting} sends the votes. {@link StalePlans} avoids blaming a leg that may have failed
 * only because it was planned on a different state.
 */
package network.superblock.sequencer.domain.voting;
