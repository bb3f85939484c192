/** Reads byte strings, varints and protobuf fields strictly and with size limits. */
@NullMarked
package network.superblock.libp2p.wire;

import org.jspecify.annotations.NullMarked;
