package network.superblock.blockstore.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.blockstore.domain.validation.BlockTransaction;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.block.ResultBudget;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.LegResult.TransactionResult;

/**
 * Reads the results of xTs from the receipts of a valid block, for its verdict. See
 * docs/spec/queue.md, "Results".
 */
final class LegResults {

  /** The byte budget for one xT's logs, split equally among its legs. */
  private static final int MAX_LOG_BYTES_PER_XT = 32 << 10;

  /**
   * The byte budget for the event logs in a verdict, so that it fits one Kafka record. It is split
   * equally among the legs.
   */
  private static final int MAX_LOG_BYTES_PER_VERDICT = 1 << 20;

  private LegResults() {}

  /** Returns the gas and logs of each leg of the bundle that a candidate block votes on. */
  static List<LegResult> ofCandidate(
      ChainState.Known chain, L2Block block, InstanceId instance, Bundle bundle) {
    var top = new TreeMap<>(Delivery.ofAll(chain, block).bundles());
    top.put(instance, bundle);
    return read(block, top, Set.of(instance));
  }

  /**
   * Returns the gas used and the logs of each leg in a block. Omits a bundle whose receipts have
   * not changed since the vote, because its results were reported then.
   */
  static List<LegResult> ofBlock(ChainState.Known chain, L2Block block, Delivery delivery) {
    var rerun = new TreeSet<>(delivery.held().keySet());
    rerun.removeIf(instance ->
        chain.xts().get(instance) instanceof BundleProgress.Committed(_, var candidate)
            && repeats(block, candidate.sent().block()));
    return read(block, delivery.bundles(), rerun);
  }

  /**
   * Returns true if a block starts with the same receipts as an earlier candidate block. The
   * receipt of the candidate's closing {@code end} call is not compared, because the block may have
   * more xTs in that position.
   */
  private static boolean repeats(L2Block block, L2Block candidate) {
    var first = candidate.evidence().receipts();
    var now = block.evidence().receipts();
    var count = first.size() - 1;
    return count > 0
        && count <= now.size()
        && first.subList(0, count).equals(now.subList(0, count));
  }

  private static List<LegResult> read(
      L2Block block, SortedMap<InstanceId, Bundle> top, Set<InstanceId> wanted) {
    var receipts = block.evidence().receipts();
    if (wanted.isEmpty() || receipts.isEmpty()) {
      return List.of();
    }
    var legs =
        top.entrySet().stream()
            .filter(each -> wanted.contains(each.getKey()))
            .mapToInt(each -> each.getValue().size())
            .sum();
    try {
      var transactions = EthereumBlock.decode(block.block()).transactions();
      var begin = (int) transactions.stream().takeWhile(BlockTransaction::isDeposit).count();
      var results = new ArrayList<LegResult>();
      for (var bundle : top.entrySet()) {
        var maxBytes =
            Math.min(
                MAX_LOG_BYTES_PER_XT / bundle.getValue().chains().size(),
                MAX_LOG_BYTES_PER_VERDICT / legs);
        for (var xt : bundle.getValue().xts()) {
          var leg = xt.transactionsOn(block.chain());
          var end = begin + 1 + leg.size();
          // Receipts can be missing only in the test simulator. Report no results for such a leg.
          if (wanted.contains(bundle.getKey()) && end <= receipts.size()) {
            var own = results(leg, receipts.subList(begin, end), maxBytes);
            results.add(new LegResult(bundle.getKey(), xt.id(), own));
          }
          begin = end;
        }
      }
      return List.copyOf(results);
    } catch (MalformedRlpException malformed) {
      throw new IllegalStateException("a valid block is malformed: " + block.hash(), malformed);
    }
  }

  /**
   * Reads the gas and logs of a leg's transactions from their receipts, and truncates the logs to
   * {@code maxBytes} bytes. The first receipt belongs to the call that opens the mailbox for the
   * leg.
   */
  private static List<TransactionResult> results(
      List<Bytes> leg, List<Bytes> receipts, int maxBytes) throws MalformedRlpException {
    var results = new ArrayList<TransactionResult>();
    var gasBefore = Receipt.decode(receipts.getFirst()).cumulativeGasUsed();
    var left = new ResultBudget(maxBytes);
    for (var i = 0; i < leg.size(); i++) {
      var receipt = Receipt.decode(receipts.get(i + 1));
      var logs = left.takeFirst(receipt.logs());
      // Avoid a negative gas figure: unless the block is re-executed, nothing checks that the
      // cumulative gas in the sequencer's receipts increases.
      var gas = Math.max(0, receipt.cumulativeGasUsed() - gasBefore);
      var isCut = logs.size() < receipt.logs().size();
      results.add(new TransactionResult(Keccak256.hash(leg.get(i)), gas, logs, isCut));
      gasBefore = receipt.cumulativeGasUsed();
    }
    return results;
  }
}
