package network.superblock.xtqueue.domain.status;

import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;

/**
 * The last slot of the log and its rollups. Before the first slot there are no rollups.
 *
 * @param next the sequence number of the slot's first instance whose start was not read yet
 */
public record OpenSlot(Slot slot, SortedSet<ChainId> chains, SequenceNumber next) {

  /** Describes a slot in which no instance has started. */
  public OpenSlot(Slot slot, SortedSet<ChainId> chains) {
    this(slot, chains, new SequenceNumber(0));
  }
}
