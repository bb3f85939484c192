package network.superblock.clients.execution.geth;

import java.util.HashSet;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.superblock.clients.execution.MempoolSection;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.jsonrpc.JsonRpcClient.Call;

/**
 * Finds in one pass all senders whose mempool transactions the block's top has invalidated. The
 * execution client reports only one per failed build, and one cheap leg can use up the nonces or
 * funds of many accounts (EIP-7702).
 */
final class SenderFilter {

  /**
   * How many senders are checked in one JSON-RPC batch. Checking a sender takes five calls, and
   * geth allows 1,000 calls per batch.
   */
  private static final int SENDERS_IN_A_BATCH = 200;

  private SenderFilter() {}

  /**
   * Drops the mempool transactions of every sender whose nonce or funds were used by the xTs at the
   * top of the block. Transactions from EIP-7702 accounts go last, because other transactions can
   * spend those accounts' funds.
   *
   * @param topOnly an executed block that has the top and no mempool transactions
   */
  static MempoolSection filter(EthereumRpc rpc, MempoolSection pool, BlockHeader topOnly) {
    var before = topOnly.parentHash().toString();
    var after = topOnly.hash().toString();
    var used = new HashSet<Address>();
    var withCode = new HashSet<Address>();
    var senders = pool.transactions().stream().map(PoolTransaction::sender).distinct();
    for (var batch : senders.gather(Gatherers.windowFixed(SENDERS_IN_A_BATCH)).toList()) {
      var calls = batch.stream().flatMap(it -> callsFor(it.toString(), before, after)).toList();
      var responses = rpc.callAll(calls).iterator();
      for (var sender : batch) {
        var hasNewNonce = !responses.next().equals(responses.next());
        var hasPaid = Hex.integer(responses.next()).compareTo(Hex.integer(responses.next())) > 0;
        if (hasNewNonce || hasPaid) {
          used.add(sender);
        }
        if (!Hex.bytes(responses.next()).isEmpty()) {
          withCode.add(sender);
        }
      }
    }
    return pool.without(used).withLast(withCode);
  }

  private static Stream<Call> callsFor(String sender, String before, String after) {
    return Stream.of(
        Call.of("eth_getTransactionCount", sender, before),
        Call.of("eth_getTransactionCount", sender, after),
        Call.of("eth_getBalance", sender, before),
        Call.of("eth_getBalance", sender, after),
        Call.of("eth_getCode", sender, before));
  }
}
