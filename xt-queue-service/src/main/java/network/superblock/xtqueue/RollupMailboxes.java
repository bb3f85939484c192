package network.superblock.xtqueue;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/** Finds the mailbox contracts in the rollup registry. */
public interface RollupMailboxes {

  /** Returns the address of the rollup's mailbox; empty if the rollup is not registered. */
  Optional<Address> mailboxOf(ChainId chain);
}
