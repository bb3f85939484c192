/** Implements identify and identify push, with which peers describe themselves. */
@NullMarked
package network.superblock.libp2p.identify;

import org.jspecify.annotations.NullMarked;
