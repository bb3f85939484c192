package network.superblock.contracts;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.SuperblockHeader;

/** An event of the settlement contract. */
public sealed interface SettlementLog {

  record Published(SuperblockHeader header, Hash32 hash) implements SettlementLog {}

  /**
   * The superblocks above {@code lastValid} are void.
   *
   * @param ordinal 1 for the contract's first rollback
   * @param previous the head before
   */
  record RolledBack(
      long ordinal, SuperblockNumber lastValid, Hash32 lastValidHash, SuperblockNumber previous)
      implements SettlementLog {}

  record PublisherChanged(Address previous, Address current) implements SettlementLog {}

  /**
   * Reads a log entry; empty when it is none of these. The caller compares {@link
   * ContractLog#contract()} with the settlement contract's address.
   */
  static Optional<SettlementLog> of(ContractLog log) {
    var v = new AbiValues(log);
    return Optional.ofNullable(
        switch (ContractArtifact.SETTLEMENT.eventName(log)) {
          case "SuperblockPublished" -> published(v);
          case "RolledBack" ->
              new RolledBack(v.number(), v.superblockNumber(), v.word(), v.superblockNumber());
          case "PublisherChanged" -> new PublisherChanged(v.address(), v.address());
          default -> null;
        });
  }

  private static Published published(AbiValues v) {
    var number = v.superblockNumber();
    var slot = v.slot();
    var hash = v.word();
    return new Published(new SuperblockHeader(number, slot, v.word(), v.word(), v.word()), hash);
  }
}
