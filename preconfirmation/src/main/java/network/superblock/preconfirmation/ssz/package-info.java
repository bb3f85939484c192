/** Encodes and strictly decodes the SSZ containers. */
@NullMarked
package network.superblock.preconfirmation.ssz;

import org.jspecify.annotations.NullMarked;
