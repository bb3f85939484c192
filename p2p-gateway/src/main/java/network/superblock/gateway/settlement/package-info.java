/**
 * Tells each chain's preconfirmation node which of the chain's blocks is the last final one on L1.
 * The node can then prune old data and skip gaps.
 */
@NullMarked
package network.superblock.gateway.settlement;

import org.jspecify.annotations.NullMarked;
