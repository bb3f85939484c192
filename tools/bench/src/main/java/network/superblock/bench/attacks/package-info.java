/** Attacks a network as a hostile user would, and measures what the others lose. */
@NullMarked
package network.superblock.bench.attacks;

import org.jspecify.annotations.NullMarked;
