package network.superblock.xtqueue;

import network.superblock.ethereum.ChainId;

/** The rollup registry as of the last finalized L1 block. */
public interface RollupStatusAndHaltSwitch {

  enum Registration {
    ACTIVE,
    /** Registered, but it takes no part now. */
    INACTIVE,
    UNKNOWN
  }

  /**
   * Whether a chain takes part now.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException as long as L1 has not been
   *     read
   */
  Registration registrationOf(ChainId chain);

  /** The state of the registry's switch for cross-chain traffic. */
  enum Traffic {
    OPEN,
    HALTED,
    NOT_READ_YET
  }

  /** Says what the switch showed when it was last read, at the latest L1 block. */
  default Traffic traffic() {
    return Traffic.OPEN;
  }
}
