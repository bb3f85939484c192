/** Provides the lookahead schedule, which names the signer of each slot. */
@NullMarked
package network.superblock.preconfirmation.lookahead;

import org.jspecify.annotations.NullMarked;
