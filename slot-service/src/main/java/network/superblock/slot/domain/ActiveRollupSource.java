package network.superblock.slot.domain;

import java.util.Optional;
import network.superblock.protocol.Slot;

/** The rollup registry as of the last finalized L1 block. Calls never block. */
public interface ActiveRollupSource {

  /** Returns the rollups that take part in {@code slot}; empty as long as L1 has not been read. */
  Optional<ActiveRollups> activeIn(Slot slot);
}
