package network.superblock.protocol.queue;

import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;

/** The last slot of the log and its rollups. Before the first slot there are no rollups. */
public record OpenSlot(Slot slot, SortedSet<ChainId> chains) {}
