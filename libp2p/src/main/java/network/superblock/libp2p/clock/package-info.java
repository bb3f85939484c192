/** Reads the system clock for this module. */
@NullMarked
package network.superblock.libp2p.clock;

import org.jspecify.annotations.NullMarked;
