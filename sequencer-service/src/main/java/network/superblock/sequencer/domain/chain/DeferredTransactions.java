package network.superblock.sequencer.domain.chain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;

/** The mempool transactions that wait because they conflict with an undecided bundle. */
public final class DeferredTransactions {

  /** Caps the memory for tracking deferred transactions. */
  private static final int MAX_BYTES = 2 << 20;

  /** The sequencer's status lists at most this many deferred transactions. */
  private static final int SHOWN = 100;

  private final SequencedMap<Bytes, Address> waiting = new LinkedHashMap<>();
  private long bytes;

  public List<WaitingTransaction> list() {
    return waiting.entrySet().stream()
        .limit(SHOWN)
        .map(it -> new WaitingTransaction(Keccak256.hash(it.getKey()), it.getValue()))
        .toList();
  }

  /**
   * Defers the dependent transactions of a mempool section, and returns the others in order.
   *
   * @param dependents the result of {@link DependencyGraph} for {@code pool}
   */
  public List<Bytes> defer(List<Footprint> pool, SequencedMap<Bytes, Address> dependents) {
    dependents.forEach((transaction, account) -> {
      if (bytes + transaction.size() <= MAX_BYTES
          && waiting.putIfAbsent(transaction, account) == null) {
        bytes += transaction.size();
      }
    });
    return pool.stream()
        .map(Footprint::transaction)
        .filter(it -> !dependents.containsKey(it))
        .toList();
  }

  /**
   * Excludes the deferred transactions from a block. They pay no fee while they wait, so they must
   * not use up block capacity.
   */
  public Pool excludeFrom(Pool pool) {
    if (!(pool instanceof Pool.Mempool(var legs, var timeout, var isLowGas))) {
      return pool;
    }
    var withheld = new TreeSet<>(legs);
    withheld.addAll(waiting.keySet());
    return new Pool.Mempool(withheld, timeout, isLowGas);
  }
}
