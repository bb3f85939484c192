package network.superblock.contracts;

import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;

/** An event of the rollup registry. */
public sealed interface RegistryLog {

  record RollupRegistered(RegisteredRollup rollup) implements RegistryLog {}

  /** A rollup's keys or endpoint changed in the L1 registry; {@code rollup} is its new entry. */
  record RollupUpdated(RegisteredRollup rollup) implements RegistryLog {}

  record RollupDeactivated(ChainId chain) implements RegistryLog {}

  /** The registry's owner changed whether a rollup's blocks are accepted without re-execution. */
  record VerificationWaived(ChainId chain, boolean waived) implements RegistryLog {}

  /** The L1 registry's deployment event, which fixes the code hash of every rollup's mailbox. */
  record MailboxCodeNamed(Hash32 codeHash) implements RegistryLog {}

  record PublisherKeyAdded(PublisherKey key) implements RegistryLog {}

  record PublisherKeyRemoved(PublisherKey key) implements RegistryLog {}

  /**
   * Decodes a registry event; empty for other logs. The caller compares {@link
   * ContractLog#contract()} with the registry's address.
   */
  static Optional<RegistryLog> of(ContractLog log) {
    var v = new AbiValues(log);
    return Optional.ofNullable(
        switch (ContractArtifact.REGISTRY.eventName(log)) {
          case "RollupRegistered" -> new RollupRegistered(RegisteredRollup.of(v.nested()));
          case "RollupUpdated" -> new RollupUpdated(RegisteredRollup.of(v.nested()));
          case "RollupDeactivated" -> new RollupDeactivated(v.chainId());
          case "VerificationWaived" -> new VerificationWaived(v.chainId(), v.flag());
          case "MailboxCodeNamed" -> new MailboxCodeNamed(v.word());
          case "PublisherKeyAdded" -> new PublisherKeyAdded(PublisherKey.of(v));
          case "PublisherKeyRemoved" -> new PublisherKeyRemoved(PublisherKey.of(v));
          default -> null;
        });
  }
}
