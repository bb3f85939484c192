package network.superblock.clients.l1;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryLog;
import network.superblock.contracts.RegistryLog.PublisherKeyAdded;
import network.superblock.contracts.RegistryLog.PublisherKeyRemoved;
import network.superblock.contracts.RegistryLog.RollupDeactivated;
import network.superblock.contracts.RegistryLog.RollupRegistered;
import network.superblock.contracts.RegistryLog.RollupUpdated;
import network.superblock.contracts.RegistryLog.VerificationWaived;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.settlement.L1BlockRef;

/**
 * The rollup registry's state at a finalized L1 block. See docs/spec/settlement.md, "On L1".
 *
 * @param rollups every rollup ever registered, the inactive ones too
 * @param publisherKeys who may sign for each of the publisher's services
 * @param waived the rollups whose blocks are accepted without re-execution
 * @param mailboxCode the hash of the code that every rollup's mailbox must have; empty before the
 *     registry's deployment
 */
public record RegistryView(
    L1BlockRef at,
    SortedMap<ChainId, RegisteredRollup> rollups,
    SortedMap<PublisherRole, SortedSet<Address>> publisherKeys,
    SortedSet<ChainId> waived,
    Optional<Hash32> mailboxCode) {

  public RegistryView {
    rollups = Collections.unmodifiableSortedMap(new TreeMap<>(rollups));
    publisherKeys = Collections.unmodifiableSortedMap(new TreeMap<>(publisherKeys));
    waived = Collections.unmodifiableSortedSet(new TreeSet<>(waived));
  }

  static RegistryView empty(L1BlockRef at) {
    return new RegistryView(
        at, new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), Optional.empty());
  }

  /** Returns the rollups that take part in {@code slot}. */
  public SortedMap<ChainId, RegisteredRollup> activeIn(Slot slot) {
    var active = new TreeMap<>(rollups);
    active.values().removeIf(rollup -> !rollup.active() || rollup.startingSlot().isAfter(slot));
    return Collections.unmodifiableSortedMap(active);
  }

  /** Finds the rollup, active or not; empty if it was never registered. */
  public Optional<RegisteredRollup> rollup(ChainId chain) {
    return Optional.ofNullable(rollups.get(chain));
  }

  /** Returns true if the rollup's blocks must be re-executed before they are accepted. */
  public boolean mustBeVerified(ChainId chain) {
    return !waived.contains(chain);
  }

  public Set<Address> keysOf(PublisherRole role) {
    return publisherKeys.getOrDefault(role, Collections.emptySortedSet());
  }

  RegistryView at(L1BlockRef block) {
    return new RegistryView(block, rollups, publisherKeys, waived, mailboxCode);
  }

  /** Returns the L1 registry's state after applying one of its events. */
  RegistryView after(RegistryLog change) {
    var chains = new TreeMap<>(rollups);
    var keys = new TreeMap<>(publisherKeys);
    var waivers = new TreeSet<>(waived);
    var code = mailboxCode;
    switch (change) {
      case RegistryLog.MailboxCodeNamed(var hash) -> code = Optional.of(hash);
      case RollupRegistered(var rollup) -> chains.put(rollup.chain(), rollup);
      case RollupUpdated(var rollup) -> chains.put(rollup.chain(), rollup);
      case RollupDeactivated(var chain) ->
          chains.put(chain, rollup(chain).orElseThrow().deactivated());
      case VerificationWaived(var chain, var isWaived) when isWaived -> waivers.add(chain);
      case VerificationWaived(var chain, _) -> waivers.remove(chain);
      case PublisherKeyAdded(var key) -> keys.put(key.role(), keysAfter(key, Set::add));
      case PublisherKeyRemoved(var key) -> keys.put(key.role(), keysAfter(key, Set::remove));
    }
    return new RegistryView(at, chains, keys, waivers, code);
  }

  private SortedSet<Address> keysAfter(PublisherKey key, BiConsumer<Set<Address>, Address> change) {
    var keys = new TreeSet<>(keysOf(key.role()));
    change.accept(keys, key.key());
    return Collections.unmodifiableSortedSet(keys);
  }
}
