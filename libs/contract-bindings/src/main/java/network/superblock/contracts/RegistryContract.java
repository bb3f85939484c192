package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.REGISTRY;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;

/**
 * Calls of the rollup registry on L1. See docs/spec/settlement.md, "On L1". Only final changes
 * count.
 *
 * <p>A method that returns {@link Bytes} gives the input of a transaction. The owner sends it,
 * unless the method says otherwise.
 */
public final class RegistryContract {

  private RegistryContract() {}

  /** An event that the registry has stored, with the number of its L1 block. */
  public record Change(long block, RegistryLog event) {}

  /** A page of registry changes, oldest first, and the L1 block number at which it was read. */
  public record ChangePage(long head, List<Change> changes) {}

  /** Returns the registry contract's creation code, for a deployer that is also its owner. */
  public static Bytes creation(Address owner) {
    return creation(owner, MailboxContract.codeHash(owner));
  }

  /**
   * Returns the registry contract's creation code. {@code mailboxCode} must be the {@link
   * MailboxContract#codeHash} of a mailbox that the registry's deployer owns.
   */
  public static Bytes creation(Address owner, Hash32 mailboxCode) {
    return REGISTRY.creation(owner, mailboxCode);
  }

  /** Reads up to {@code limit} registry changes from offset {@code offset}, finalized or not. */
  public static ContractCall<ChangePage> changes(long offset, long limit) {
    return REGISTRY.query(
        v -> new ChangePage(v.number(), v.list(each -> change(each.nested()))),
        "changes",
        offset,
        limit);
  }

  private static Change change(AbiValues fields) {
    var block = fields.number();
    var event = new ContractLog(Address.ZERO, List.of(fields.word()), fields.bytes());
    return new Change(
        block,
        RegistryLog.of(event)
            .orElseThrow(() -> new AbiMismatchException("an unknown change of the registry")));
  }

  /** Reads the hash of the code that every rollup's mailbox must have. */
  public static ContractCall<Hash32> mailboxCodeHash() {
    return REGISTRY.query(AbiValues::word, "mailboxCodeHash");
  }

  /**
   * Registers or reactivates a rollup, with a new starting (anchor) block.
   *
   * @param rollup its {@code active} is ignored: the rollup becomes active
   */
  public static Bytes register(RegisteredRollup rollup) {
    return REGISTRY.call("register", rollup);
  }

  /** Encodes a change of an active rollup's keys in the registry. Only its admin may send it. */
  public static Bytes setKeys(ChainId chain, Address sequencer, Address coordinator) {
    return REGISTRY.call("setKeys", chain, sequencer, coordinator);
  }

  /** Changes the URL of an active rollup's sequencer. */
  public static Bytes setEndpoint(ChainId chain, String endpoint) {
    return REGISTRY.call("setEndpoint", chain, endpoint);
  }

  /** Reads the account that admits and suspends rollups. */
  public static ContractCall<Address> owner() {
    return REGISTRY.query(AbiValues::address, "owner");
  }

  /** Deactivates a rollup. Its admin or the registry's owner may call it. */
  public static Bytes deactivate(ChainId chain) {
    return REGISTRY.call("deactivate", chain);
  }

  /**
   * Sets whether a rollup's blocks are accepted without re-execution. The rollup need not be
   * registered yet.
   */
  public static Bytes waiveVerification(ChainId chain, boolean waived) {
    return REGISTRY.call("waiveVerification", chain, waived);
  }

  public static ContractCall<Boolean> verificationWaived(ChainId chain) {
    return REGISTRY.query(AbiValues::flag, "verificationWaived", chain);
  }

  /**
   * Reads the account that every mailbox names as its owner: the one that deployed the registry.
   */
  public static ContractCall<Address> mailboxOwner() {
    return REGISTRY.query(AbiValues::address, "mailboxOwner");
  }

  /** Halts or resumes cross-rollup transactions. */
  public static Bytes haltXts(boolean halted) {
    return REGISTRY.call("haltXts", halted);
  }

  /**
   * Reads whether xTs are halted. Read this at the latest block: a halt must not wait for finality.
   */
  public static ContractCall<Boolean> xtsHalted() {
    return REGISTRY.query(AbiValues::flag, "xtsHalted");
  }

  public static Bytes addPublisherKey(PublisherKey key) {
    return REGISTRY.call("addPublisherKey", key.role(), key.key());
  }

  public static Bytes removePublisherKey(PublisherKey key) {
    return REGISTRY.call("removePublisherKey", key.role(), key.key());
  }

  /** Reads every rollup ever registered, in order of registration, the inactive ones too. */
  public static ContractCall<List<RegisteredRollup>> rollups() {
    return REGISTRY.query(v -> v.list(each -> RegisteredRollup.of(each.nested())), "rollups");
  }

  /** Reads from the L1 registry the keys that the network's services may sign with, by role. */
  public static ContractCall<List<PublisherKey>> publisherKeys() {
    return REGISTRY.query(v -> v.list(PublisherKey::of), "publisherKeys");
  }
}
