package network.superblock.clients.execution.geth;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.jsonrpc.JsonRpcClient.Call;
import tools.jackson.databind.JsonNode;

/**
 * Reads geth's mempool over RPC, and selects transactions for one block, within limits on time and
 * bytes. Relying on geth's selection alone would be unsafe: an attacker could fill it for free with
 * transactions that our sequencer refuses to include.
 */
final class GethMempool {

  private static final int BATCH = 250;

  /**
   * Limits the bytes read from the mempool for one block. No RPC batch may exceed this size, and no
   * further batch is sent once the total has reached it.
   */
  private static final long BYTES = 2 << 20;

  /**
   * How long we may spend reading the mempool for one block. The first RPC batches are sent even
   * after this timeout, so that the block still gets some transactions from a slow execution
   * client.
   */
  private static final Duration READ_BUDGET = Duration.ofMillis(100);

  private static final Duration FETCH_BUDGET = Duration.ofMillis(200);

  /**
   * An executable mempool transaction.
   *
   * @param rank its priority: the tip divided by the gas limit, which penalizes inflated gas
   *     limits. It never exceeds the rank of the sender's earlier transactions
   */
  private record Pending(Hash32 hash, Address sender, long gas, double rank) {}

  /** A sender, and an upper bound for the JSON size of its mempool transactions. */
  private record Candidate(Address sender, long bytes) {}

  private final EthereumRpc rpc;
  private final long start = System.nanoTime();

  GethMempool(EthereumRpc rpc) {
    this.rpc = rpc;
  }

  /** Selects mempool transactions to append to a block, skipping the {@code excluded} senders. */
  List<PoolTransaction> selectAfter(
      Payload block, Set<Address> excluded, Predicate<PoolTransaction> admitted) {
    var gasLeft = block.header().gasLimit() - block.header().gasUsed();
    var skipped = new HashSet<>(excluded);
    var chosen = new ArrayList<PoolTransaction>();
    var pending = pending(block, contents(candidates(block, gasLeft, excluded)));
    for (var from = 0;
        from < pending.size() && (from == 0 || isWithin(FETCH_BUDGET));
        from += BATCH) {
      var batch = pending.subList(from, Math.min(from + BATCH, pending.size()));
      var fetched = fetch(batch, gasLeft, skipped);
      for (var each : batch) {
        var transaction = fetched.get(each);
        if (transaction == null
            || each.gas() > gasLeft
            || skipped.contains(each.sender())
            || !admitted.test(transaction)) {
          // Skip the sender's later transactions too, to avoid a nonce gap.
          skipped.add(each.sender());
        } else {
          chosen.add(transaction);
          gasLeft -= each.gas();
        }
      }
    }
    return chosen;
  }

  private boolean isWithin(Duration budget) {
    return System.nanoTime() - start < budget.toNanos();
  }

  private List<Candidate> candidates(Payload block, long gasLeft, Set<Address> excluded) {
    if (gasLeft < MempoolSender.SMALLEST_GAS) {
      return List.of();
    }
    return MempoolSender.allIn(rpc.call(MempoolSender.LISTING)).stream()
        .filter(it -> !excluded.contains(it.address()))
        .filter(it -> it.mayFollow(gasLeft, block.header().baseFee()))
        .map(it -> new Candidate(it.address(), it.largestContent()))
        .filter(it -> it.bytes() <= BYTES)
        .toList();
  }

  /**
   * Fetches senders' pending transactions from the mempool, in RPC batches. There may not be time
   * for all senders, so batches alternate between those with the fewest bytes pending and a random
   * sample.
   */
  private List<JsonNode> contents(List<Candidate> candidates) {
    var shuffled = new ArrayList<>(candidates);
    Collections.shuffle(shuffled);
    var smallest = shuffled.stream().sorted(Comparator.comparingLong(Candidate::bytes)).toList();
    var unread = new HashSet<>(candidates);
    var contents = new ArrayList<JsonNode>();
    var bytes = 0L;
    for (var batchIndex = 0;
        !unread.isEmpty() && bytes < BYTES && (batchIndex < 2 || isWithin(READ_BUDGET));
        batchIndex++) {
      for (var content :
          rpc.callAll(takeBatch(batchIndex % 2 == 0 ? smallest : shuffled, unread))) {
        bytes += content.toString().length();
        contents.add(content.path("pending"));
      }
    }
    return contents;
  }

  private static List<Call> takeBatch(List<Candidate> order, Set<Candidate> unread) {
    var calls = new ArrayList<Call>();
    var left = BYTES;
    for (var each : order) {
      if (calls.size() < BATCH && each.bytes() <= left && unread.remove(each)) {
        calls.add(Call.of("txpool_contentFrom", each.sender().toString()));
        left -= each.bytes();
      }
    }
    return calls;
  }

  private Map<Pending, PoolTransaction> fetch(
      List<Pending> batch, long gasLeft, Set<Address> skipped) {
    var wanted =
        batch.stream().filter(it -> it.gas() <= gasLeft && !skipped.contains(it.sender())).toList();
    var calls =
        wanted.stream()
            .map(each -> Call.of("eth_getRawTransactionByHash", each.hash().toString()))
            .toList();
    var responses = calls.isEmpty() ? List.<JsonNode>of() : rpc.callAll(calls);
    var fetched = new HashMap<Pending, PoolTransaction>();
    for (var i = 0; i < wanted.size(); i++) {
      var raw = responses.get(i).isNull() ? Bytes.EMPTY : Hex.bytes(responses.get(i));
      if (!raw.isEmpty()) {
        fetched.put(wanted.get(i), new PoolTransaction(raw, wanted.get(i).sender()));
      }
    }
    return fetched;
  }

  /** Lists the mempool transactions that pay a tip and are not in the block, by priority. */
  private static List<Pending> pending(Payload block, List<JsonNode> contents) {
    var included =
        block.block().transactions().stream().map(Keccak256::hash).collect(Collectors.toSet());
    var all = new ArrayList<Pending>();
    for (var ofSender : contents) {
      var rank = Double.MAX_VALUE;
      var byNonce = Comparator.<JsonNode>comparingLong(it -> Hex.quantity(it.path("nonce")));
      for (var each : ofSender.valueStream().sorted(byNonce).toList()) {
        var hash = Hex.hash(each.path("hash"));
        var gas = Hex.quantity(each.path("gas"));
        if (included.contains(hash)) {
          continue;
        }
        rank = Math.min(rank, tip(each, block.header().baseFee()).doubleValue() / gas);
        if (rank > 0) {
          all.add(new Pending(hash, Hex.address(each.path("from")), gas, rank));
        }
      }
    }
    all.sort(Comparator.comparingDouble(Pending::rank).reversed());
    return all;
  }

  /**
   * Returns the tip per gas that a transaction pays at this base fee. For a transaction in the
   * mempool, geth shows the fee cap as {@code gasPrice}.
   */
  private static BigInteger tip(JsonNode transaction, BigInteger baseFee) {
    var left = Hex.integer(transaction.path("gasPrice")).subtract(baseFee);
    return Hex.field(transaction, "maxPriorityFeePerGas")
        .map(Hex::integer)
        .map(left::min)
        .orElse(left);
  }
}
