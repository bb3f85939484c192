package network.superblock.messages.log;

import java.util.Optional;
import network.superblock.protocol.leadership.Leader;

/**
 * A position in the slot topic, with the state that a consumer needs to resume from it.
 *
 * @param next the offset of the next record
 * @param leader the leader whose records are accepted; empty before the first leader claim
 * @param l1Block the L1 block at which to read the registry, from the latest slot's start record
 */
public record SlotLogPosition(long next, Optional<Leader> leader, long l1Block) {

  /** The position of the topic's oldest retained record. */
  public static final SlotLogPosition BEGINNING = new SlotLogPosition(0, Optional.empty(), 0);

  public SlotLogPosition {
    if (next < 0) {
      throw new IllegalArgumentException("offset must not be negative: " + next);
    }
    if (l1Block < 0) {
      throw new IllegalArgumentException("L1 block must not be negative");
    }
  }
}
