/** Stands between an OP Stack rollup's op-node and its execution client. */
@NullMarked
package network.superblock.sequencer.proxy;

import org.jspecify.annotations.NullMarked;
