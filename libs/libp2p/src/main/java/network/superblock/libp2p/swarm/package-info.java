/** Dials peers, accepts connections and opens streams on them. */
@NullMarked
package network.superblock.libp2p.swarm;

import org.jspecify.annotations.NullMarked;
