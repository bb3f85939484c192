/** Implements a libp2p host with gossip and request/response. Start at {@code Libp2pHost}. */
@NullMarked
package network.superblock.libp2p;

import org.jspecify.annotations.NullMarked;
