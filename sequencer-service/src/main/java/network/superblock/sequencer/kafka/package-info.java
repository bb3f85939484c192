/** Reads and writes the sequencer's topics. */
@NullMarked
package network.superblock.sequencer.kafka;

import org.jspecify.annotations.NullMarked;
