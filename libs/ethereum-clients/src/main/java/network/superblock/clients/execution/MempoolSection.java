package network.superblock.clients.execution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.TransactionDecoder;

/**
 * The mempool transactions of a block, which follow the top. Excluding a transaction also excludes
 * its sender's later ones, to avoid a nonce gap.
 *
 * @param excluded the senders to skip when filling the block's remaining gas
 */
public record MempoolSection(List<PoolTransaction> transactions, Set<Address> excluded) {

  /** The type of blob transactions (EIP-4844), which rollups reject because nobody stores blobs. */
  private static final byte BLOB_TYPE = 3;

  public MempoolSection {
    transactions = List.copyOf(transactions);
    excluded = Set.copyOf(excluded);
  }

  /**
   * Keeps blob transactions, which no block could include, out of the mempool.
   *
   * @throws JsonRpcException if it carries blobs
   */
  public static void requireNoBlobs(Bytes transaction) {
    if (!transaction.isEmpty() && transaction.get(0) == BLOB_TYPE) {
      throw JsonRpcException.refused(
          "transaction type not supported: a rollup's blocks hold no blob transactions (EIP-4844)");
    }
  }

  /**
   * Selects the mempool transactions that may follow the block's top.
   *
   * @param mempool in the execution client's order, each sender's by nonce
   */
  public static MempoolSection of(
      List<Bytes> mempool, List<Bytes> top, Predicate<PoolTransaction> admitted) {
    var atTop = Set.copyOf(top);
    var excluded = new HashSet<Address>();
    var transactions = new ArrayList<PoolTransaction>();
    for (var raw : mempool) {
      if (atTop.contains(raw)) {
        continue;
      }
      var transaction = new PoolTransaction(raw);
      if (!excluded.isEmpty() && excluded.contains(transaction.sender())) {
        continue;
      }
      if (raw.get(0) != BLOB_TYPE && admitted.test(transaction)) {
        transactions.add(transaction);
      } else {
        excluded.add(transaction.sender());
      }
    }
    return new MempoolSection(transactions, excluded);
  }

  public List<Bytes> raw() {
    return transactions.stream().map(PoolTransaction::raw).toList();
  }

  /** Removes these senders' mempool transactions from the block. */
  public MempoolSection without(Set<Address> senders) {
    var all = new HashSet<>(excluded);
    all.addAll(senders);
    return new MempoolSection(
        transactions.stream().filter(each -> !senders.contains(each.sender())).toList(), all);
  }

  /** Moves these senders' mempool transactions to the end of the block. */
  public MempoolSection withLast(Set<Address> senders) {
    var order = Comparator.<PoolTransaction, Boolean>comparing(it -> senders.contains(it.sender()));
    return new MempoolSection(transactions.stream().sorted(order).toList(), excluded);
  }

  /**
   * Cuts off the block's mempool transactions before this sender's first one, and bars the sender
   * from the rest of the block.
   */
  public MempoolSection before(Address sender) {
    return new MempoolSection(
        transactions.stream().takeWhile(each -> !each.sender().equals(sender)).toList(),
        and(sender));
  }

  /**
   * Cuts off the block's mempool transactions before the one at this index, and bars that
   * transaction's sender from the rest of the block.
   */
  public MempoolSection before(int index) {
    return new MempoolSection(
        transactions.subList(0, index), and(transactions.get(index).sender()));
  }

  /** Filters the block's mempool transactions, and excludes the senders of the rejected ones. */
  public MempoolSection keeping(Predicate<PoolTransaction> admitted) {
    var kept = of(raw(), List.of(), admitted);
    var all = new HashSet<>(excluded);
    all.addAll(kept.excluded);
    return new MempoolSection(kept.transactions, all);
  }

  /**
   * Drops mempool transactions until their gas limits fit in {@code gas}. Those with the highest
   * limits go first, because declaring a high limit costs nothing.
   */
  public MempoolSection within(long gas) {
    var limits = new LinkedHashMap<Bytes, Long>();
    raw().forEach(raw -> limits.put(raw, TransactionDecoder.gasLimitOf(raw)));
    var fitting = new HashSet<Bytes>();
    var left = gas;
    for (var each : limits.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      left -= each.getValue();
      if (left >= 0) {
        fitting.add(each.getKey());
      }
    }
    return keeping(it -> fitting.contains(it.raw()));
  }

  /** Removes the block's last {@code count} mempool transactions. */
  public MempoolSection withoutLast(int count) {
    return new MempoolSection(
        transactions.subList(0, Math.max(0, transactions.size() - count)), excluded);
  }

  public MempoolSection followedBy(List<PoolTransaction> more) {
    return new MempoolSection(
        Stream.concat(transactions.stream(), more.stream()).toList(), excluded);
  }

  private Set<Address> and(Address sender) {
    var more = new HashSet<>(excluded);
    more.add(sender);
    return more;
  }
}
