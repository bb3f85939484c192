/** Decides if a commitment is valid, invalid or must wait. See preconfirmation section 5. */
@NullMarked
package network.superblock.preconfirmation.validation;

import org.jspecify.annotations.NullMarked;
