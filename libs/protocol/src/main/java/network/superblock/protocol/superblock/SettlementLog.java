package network.superblock.protocol.superblock;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;

/** An event of the settlement contract. */
public sealed interface SettlementLog {

  record Published(SuperblockHeader header, Hash32 hash) implements SettlementLog {}

  /**
   * The L1 settlement contract rolled back the superblocks after {@code lastValid}.
   *
   * @param ordinal 1 for the contract's first rollback
   * @param previous the latest superblock before the rollback
   */
  record RolledBack(
      long ordinal, SuperblockNumber lastValid, Hash32 lastValidHash, SuperblockNumber previous)
      implements SettlementLog {}

  record PublisherChanged(Address previous, Address current) implements SettlementLog {}
}
