/**
 * Decides a rollup's blocks and its votes on xTs. See docs/spec/sequencer.md, "The sequencer".
 *
 * <p>This package holds {@link Sequencer}, its table, its recovery and the scheduler of its client.
 * No subpackage depends on it.
 *
 * <p>{@link Sequencer} has three parts. {@link SequencerRecovery} reads the topics after a start,
 * {@link SequencerTable} holds the specification's rows, such as Q7, and {@link ClientScheduler}
 * gives the execution client its commands. They change their own fields, so only one thread may use
 * them: in the service, that of {@code SequencerLoop}.
 *
 * <p>All three reach the rollup's chain through {@code RollupBlocks}. {@code ClockBlocks}
 * implements it for a rollup on our own clock, and {@code OpBlocks} for an OP rollup.
 *
 * <p>Each subpackage uses only those after it in this list: {@code opstack}, {@code clock}, {@code
 * chain}, {@code api}, {@code voting}, {@code client}.
 */
package network.superblock.sequencer.domain;
