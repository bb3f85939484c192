/** Checks that a peer is alive and measures the round-trip time. */
@NullMarked
package network.superblock.libp2p.ping;

import org.jspecify.annotations.NullMarked;
