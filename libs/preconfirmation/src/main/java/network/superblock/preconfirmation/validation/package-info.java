/** Decides if a commitment is valid, invalid or must wait. */
@NullMarked
package network.superblock.preconfirmation.validation;

import org.jspecify.annotations.NullMarked;
