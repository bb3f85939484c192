package network.superblock.contracts;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.ContractLog;

/** An event of the rollup registry. */
public sealed interface RegistryLog {

  record RollupRegistered(RegisteredRollup rollup) implements RegistryLog {}

  record RollupUpdated(
      ChainId chain, Address sequencer, Address coordinator, Address mailbox, String endpoint)
      implements RegistryLog {}

  record RollupDeactivated(ChainId chain) implements RegistryLog {}

  /** The owner demands a verifying client for a rollup, or lifts the demand. */
  record VerificationRequired(ChainId chain, boolean required) implements RegistryLog {}

  record PublisherKeyAdded(PublisherKey key) implements RegistryLog {}

  record PublisherKeyRemoved(PublisherKey key) implements RegistryLog {}

  /**
   * Reads a log entry; empty when it is none of these. The caller compares {@link
   * ContractLog#contract()} with the registry's address.
   */
  static Optional<RegistryLog> of(ContractLog log) {
    var v = new AbiValues(log);
    return Optional.ofNullable(
        switch (ContractArtifact.REGISTRY.eventName(log)) {
          case "RollupRegistered" -> new RollupRegistered(registered(v));
          case "RollupUpdated" ->
              new RollupUpdated(v.chainId(), v.address(), v.address(), v.address(), v.text());
          case "RollupDeactivated" -> new RollupDeactivated(v.chainId());
          case "VerificationRequired" -> new VerificationRequired(v.chainId(), v.flag());
          case "PublisherKeyAdded" -> new PublisherKeyAdded(PublisherKey.of(v));
          case "PublisherKeyRemoved" -> new PublisherKeyRemoved(PublisherKey.of(v));
          default -> null;
        });
  }

  private static RegisteredRollup registered(AbiValues v) {
    var chain = v.chainId();
    var sequencer = v.address();
    var anchor = new BlockRef(new BlockNumber(v.number()), v.word());
    return new RegisteredRollup(
        chain, anchor, sequencer, v.address(), v.address(), v.text(), v.slot(), true);
  }
}
