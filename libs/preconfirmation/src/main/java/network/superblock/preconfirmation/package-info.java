/** Implements a preconfirmation node. Start at the README and {@code PreconfirmationSdk}. */
@NullMarked
package network.superblock.preconfirmation;

import org.jspecify.annotations.NullMarked;
