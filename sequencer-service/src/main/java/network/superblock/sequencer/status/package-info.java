/** Keeps the sequencer's status for its API and its metrics. */
@NullMarked
package network.superblock.sequencer.status;

import org.jspecify.annotations.NullMarked;
