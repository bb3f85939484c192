/**
 * Tells each chain's node the last block that is final on L1, so that it can prune and skip gaps.
 */
@NullMarked
package network.superblock.gateway.settlement;

import org.jspecify.annotations.NullMarked;
