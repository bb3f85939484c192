package network.superblock.xtqueue;

import network.superblock.ethereum.ChainId;

/** The rollup registry as of the last finalized L1 block. */
public interface RollupDirectory {

  enum Registration {
    ACTIVE,
    /** The rollup is registered but currently inactive. */
    INACTIVE,
    UNKNOWN
  }

  /**
   * Returns a chain's current registration status.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException until L1 has been read
   */
  Registration registrationOf(ChainId chain);
}
