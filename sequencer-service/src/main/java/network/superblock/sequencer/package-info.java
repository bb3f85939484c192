/**
 * Runs {@link network.superblock.protocol.sequencer.Sequencer} for one rollup. The service stores
 * nothing itself; it recovers from Kafka and its execution client.
 */
@NullMarked
package network.superblock.sequencer;

import org.jspecify.annotations.NullMarked;
