/** Negotiates the protocol of a connection or stream with multistream-select 1.0. */
@NullMarked
package network.superblock.libp2p.multistream;

import org.jspecify.annotations.NullMarked;
