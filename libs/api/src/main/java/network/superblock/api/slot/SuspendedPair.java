package network.superblock.api.slot;

import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;

/**
 * Two rollups between which xTs are suspended, because their mailbox roots disagree.
 *
 * @param resetBy those of the two rollups whose admin has already reset the roots to resume xTs
 */
public record SuspendedPair(List<ChainId> chainIds, SortedSet<ChainId> resetBy) {}
