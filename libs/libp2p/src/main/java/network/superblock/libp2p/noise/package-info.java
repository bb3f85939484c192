/** Encrypts and authenticates connections with Noise XX. */
@NullMarked
package network.superblock.libp2p.noise;

import org.jspecify.annotations.NullMarked;
