/** Builds blocks on the execution client and reports the results of their xTs. */
@NullMarked
package network.superblock.sequencer.building;

import org.jspecify.annotations.NullMarked;
