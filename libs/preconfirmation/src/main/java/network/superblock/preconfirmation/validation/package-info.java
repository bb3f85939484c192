/** Decides whether a preconfirmation is valid, invalid or cannot be validated yet. */
@NullMarked
package network.superblock.preconfirmation.validation;

import org.jspecify.annotations.NullMarked;
