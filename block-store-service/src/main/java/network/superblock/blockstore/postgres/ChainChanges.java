package network.superblock.blockstore.postgres;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.superblock.blockstore.domain.BundleProgress;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.ChainState.Executing;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;

/**
 * The database rows to write or delete so that each rollup's stored validation state matches the
 * state in memory.
 */
public final class ChainChanges {

  record InstanceKey(ChainId chainId, Slot slot, SequenceNumber sequence) {}

  final List<ChainRow> chains = new ArrayList<>();
  final List<InstanceRow> instances = new ArrayList<>();
  final List<InstanceKey> endedInstances = new ArrayList<>();
  final List<WaitingBlockRow> waiting = new ArrayList<>();
  final List<WaitingBlockRow.Key> validated = new ArrayList<>();

  public ChainChanges(Map<ChainId, ChainState> stored, Collection<ChainState> current) {
    for (var state : current) {
      var before = durable(stored.getOrDefault(state.chain(), ChainState.unknown(state.chain())));
      var after = durable(state);
      if (after.equals(before)) {
        continue;
      }
      chains.add(ChainRow.of(after));
      compareInstances(state.chain(), instancesOf(before), instancesOf(after));
      compareWaiting(waitingOf(before), waitingOf(after));
    }
  }

  private void compareInstances(
      ChainId chain,
      Map<InstanceId, BundleProgress> before,
      Map<InstanceId, BundleProgress> after) {
    after.forEach((instance, progress) -> {
      if (!progress.equals(before.get(instance))) {
        instances.add(InstanceRow.of(chain, instance, progress));
      }
    });
    for (var id : before.keySet()) {
      if (!after.containsKey(id)) {
        endedInstances.add(new InstanceKey(chain, id.slot(), id.sequence()));
      }
    }
  }

  private void compareWaiting(
      Map<WaitingBlockRow.Key, WaitingBlockRow> before,
      Map<WaitingBlockRow.Key, WaitingBlockRow> after) {
    for (var row : after.values()) {
      if (!before.containsKey(row.key())) {
        waiting.add(row);
      }
    }
    for (var key : before.keySet()) {
      if (!after.containsKey(key)) {
        validated.add(key);
      }
    }
  }

  /**
   * Returns a rollup's validation state as it is persisted: a block that is being re-executed
   * counts as queued, so it is executed again after a restart.
   */
  private static ChainState durable(ChainState state) {
    return state instanceof Executing executing ? executing.interrupted() : state;
  }

  private static Map<InstanceId, BundleProgress> instancesOf(ChainState state) {
    return state instanceof Known known ? known.xts() : Map.of();
  }

  private static Map<WaitingBlockRow.Key, WaitingBlockRow> waitingOf(ChainState state) {
    var rows = new LinkedHashMap<WaitingBlockRow.Key, WaitingBlockRow>();
    state.waiting().stream().map(WaitingBlockRow::of).forEach(row -> rows.put(row.key(), row));
    return rows;
  }
}
