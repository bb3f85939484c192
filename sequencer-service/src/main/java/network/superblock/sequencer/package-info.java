/**
 * Runs {@link network.superblock.sequencer.domain.Sequencer} for one rollup. The service has no
 * database; it recovers from Kafka, its execution client and a few files.
 *
 * <p>{@code SequencerLoop} gives the sequencer one input at a time, on the inbox's thread. Slow
 * work runs beside it: there is a thread for blocks, one for trials and one for writes to Kafka.
 * The Kafka reader's thread checks that each xT was signed as a whole.
 *
 * <p>A {@code BlockSource} says when blocks are due: {@code StandaloneSequencer} on a standalone
 * rollup, and {@code OpNodeSequencer} on an OP Stack rollup. The package {@code proxy} describes
 * the second case.
 */
@NullMarked
package network.superblock.sequencer;

import org.jspecify.annotations.NullMarked;
