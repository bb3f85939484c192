package network.superblock.xtqueue.domain.status;

import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;

/**
 * The latest slot read from Kafka, and its rollups (none before the first slot).
 *
 * @param next the sequence number expected of the slot's next two-phase commit instance
 */
public record OpenSlot(Slot slot, SortedSet<ChainId> chains, SequenceNumber next) {

  /** Describes a slot in which no two-phase commit has started yet. */
  public OpenSlot(Slot slot, SortedSet<ChainId> chains) {
    this(slot, chains, new SequenceNumber(0));
  }
}
