/** Signs preconfirmation commitments and recovers their signers. */
@NullMarked
package network.superblock.preconfirmation.signature;

import org.jspecify.annotations.NullMarked;
