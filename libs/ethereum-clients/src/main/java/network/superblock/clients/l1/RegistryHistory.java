package network.superblock.clients.l1;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.Address;
import network.superblock.messages.Sender;
import network.superblock.protocol.message.settlement.L1BlockRef;

/**
 * The registry's state at every finalized L1 block, built by applying its changes. The map holds
 * the state after each block that changed it.
 */
record RegistryHistory(RegistryView head, NavigableMap<Long, RegistryView> changes) {

  static RegistryHistory before(L1BlockRef first) {
    return new RegistryHistory(RegistryView.empty(first), new TreeMap<>());
  }

  /**
   * Returns the registry's state at an L1 block. For a block that is not finalized yet, returns the
   * latest finalized state.
   */
  RegistryView at(long block) {
    if (block >= head.at().number()) {
      return head;
    }
    var change = changes.floorEntry(block);
    return change == null ? RegistryView.empty(head.at()) : change.getValue();
  }

  /** Returns the registry's history, extended with the changes up to a later finalized block. */
  RegistryHistory extended(List<RegistryContract.Change> later, L1BlockRef until) {
    var extended = later.isEmpty() ? changes : new TreeMap<>(changes);
    var view = head;
    for (var change : later) {
      view = view.after(change.event());
      extended.put(change.block(), view);
    }
    return new RegistryHistory(view.at(until), extended);
  }

  /** Returns a service's signing keys that the L1 registry listed at or after {@code block}. */
  Set<Address> keysSince(long block, Sender sender) {
    var keys = new HashSet<>(keys(at(block), sender));
    for (var view : changes.tailMap(block, true).values()) {
      keys.addAll(keys(view, sender));
    }
    return keys;
  }

  private static Set<Address> keys(RegistryView view, Sender sender) {
    return switch (sender) {
      case Sender.Sequencer(var chain) ->
          view.rollup(chain)
              .filter(RegisteredRollup::active)
              .map(rollup -> Set.of(rollup.sequencer()))
              .orElse(Set.of());
      case Sender.Publisher publisher ->
          view.keysOf(PublisherRole.valueOf(publisher.role().name()));
    };
  }
}
