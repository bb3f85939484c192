package network.superblock.xtqueue;

import java.util.Set;
import network.superblock.ethereum.ChainId;

/** The rollups that the registry has deactivated, whether or not that is final on L1. */
public interface LeavingRollups {

  /** Returns the rollups that are deactivated at the latest L1 block, as of the last poll. */
  Set<ChainId> leaving();
}
