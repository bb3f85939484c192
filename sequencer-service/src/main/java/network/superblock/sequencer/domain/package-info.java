/**
 * Decides a rollup's blocks and its votes on xTs. See docs/spec/sequencer.md, "The sequencer".
 *
 * <p>{@link Sequencer} has three parts. {@link SequencerRecovery} replays the topics at startup,
 * {@link SequencerTable} implements the specification's state transitions, such as Q7, and {@link
 * ClientScheduler} issues commands to the execution client. They are mutable and confined to one
 * thread: in the service, the thread of {@code SequencerLoop}.
 *
 * <p>All three access the rollup's chain through {@code RollupBlocks}. {@code StandaloneBlocks}
 * implements it for a standalone rollup, and {@code OpBlocks} for an OP rollup.
 *
 * <p>No subpackage depends on this package, and each uses only those after it in this list: {@code
 * opstack}, {@code standalone}, {@code chain}, {@code api}, {@code voting}, {@code client}.
 */
package network.superblock.sequencer.domain;
