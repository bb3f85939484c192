/** Implements yamux, which carries many flow-controlled streams over one connection. */
@NullMarked
package network.superblock.libp2p.yamux;

import org.jspecify.annotations.NullMarked;
