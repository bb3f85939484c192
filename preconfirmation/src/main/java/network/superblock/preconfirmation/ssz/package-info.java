/** Encodes and strictly decodes the SSZ containers. See preconfirmation section 1. */
@NullMarked
package network.superblock.preconfirmation.ssz;

import org.jspecify.annotations.NullMarked;
