package network.superblock.api.slot;

import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;

/**
 * Two rollups that run no xT with each other.
 *
 * @param resetBy those of the two whose admin has resumed the pair already
 */
public record SuspendedPair(List<ChainId> chainIds, SortedSet<ChainId> resetBy) {}
