/**
 * The SSZ containers of the preconfirmation gossip network. {@code SIZE} is a length on the wire.
 * {@code decode} reads exactly one container, and throws {@code MalformedSszException} for any
 * other bytes.
 */
@NullMarked
package network.superblock.preconfirmation.ssz;

import org.jspecify.annotations.NullMarked;
