/** Measures block delays and xT latency on real execution clients. */
@NullMarked
package network.superblock.bench.rollups;

import org.jspecify.annotations.NullMarked;
