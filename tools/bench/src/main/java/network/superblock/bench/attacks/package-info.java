/** Attacks a network as a hostile user would, and measures the effect on honest users. */
@NullMarked
package network.superblock.bench.attacks;

import org.jspecify.annotations.NullMarked;
