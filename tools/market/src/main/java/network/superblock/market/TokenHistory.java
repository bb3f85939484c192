package network.superblock.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.market.BookedXt.Run;
import tools.jackson.databind.JsonNode;

/** Reconstructs the simulated market's token movements from one rollup's event logs. */
final class TokenHistory {

  private static final Hash32 TRANSFER = Words.hash("Transfer(address,address,uint256)");
  private static final int BLOCKS_PER_CALL = 100;

  /**
   * A snapshot of the bridge's test token balances and transfers on one rollup, at one block.
   *
   * @param runs the transactions in which the bridge has taken or paid out tokens, by their hash
   * @param held the bridge's balance of the rollup's own token
   * @param locked the locked amount in the bridge's own accounting
   * @param wrapped the supply of the other rollup's wrapped token
   */
  record Snapshot(
      Map<Hash32, List<Run>> runs, BigInteger held, BigInteger locked, BigInteger wrapped) {}

  private record TxPosition(long height, long index, Hash32 transaction) {}

  private final RollupNodes nodes;
  private final Address bridge;
  private final Exchange.Side side;
  private final Exchange.Side peer;
  private final long firstBlock;

  /** Tracks a rollup's token transfers from its current block onwards. */
  TokenHistory(Exchange exchange, Exchange.Side side) {
    this.nodes = side.nodes();
    this.bridge = exchange.bridge();
    this.side = side;
    this.peer = exchange.peerOf(side);
    this.firstBlock = nodes.best().height();
  }

  /** Rereads the whole token history, so that no stale data survives a reorg. */
  Snapshot read() {
    var node = nodes.best();
    var head = node.height();
    var runs = new LinkedHashMap<Hash32, List<Run>>();
    transfers(node, head)
        .forEach((position, logs) -> {
          var paidOut = paidOut(logs);
          if (!paidOut.isEmpty()) {
            runs.computeIfAbsent(position.transaction(), _ -> new ArrayList<>())
                .add(new Run(position.height(), paidOut));
          }
        });
    var block = NodeClient.at(head);
    return new Snapshot(
        runs,
        node.read(side.own(), TokenContract.balanceOf(bridge), block),
        node.read(bridge, BridgeContract.locked(peer.chain(), side.own()), block),
        node.read(side.wrapper(), TokenContract.totalSupply(), block));
  }

  /** Returns the numbers of the blocks with a token transfer from any of the given accounts. */
  SortedSet<Long> blocksWithPaymentsOf(List<Address> accounts) {
    var senders = accounts.stream().map(AbiWord::of).toList();
    var node = nodes.best();
    var heights = new TreeSet<Long>();
    transfers(node, node.height())
        .forEach((position, logs) -> {
          if (logs.stream().anyMatch(log -> senders.contains(log.topics().get(1)))) {
            heights.add(position.height());
          }
        });
    return heights;
  }

  /** Returns the bridge's net payout per token in a transaction's logs. See {@link Run#paidOut}. */
  Map<ChainId, BigInteger> paidOut(List<ContractLog> logs) {
    var paidOut = new TreeMap<ChainId, BigInteger>();
    for (var log : logs) {
      var isOwn = log.contract().equals(side.own());
      if (!(isOwn || log.contract().equals(side.wrapper()))
          || !log.topics().getFirst().equals(TRANSFER)) {
        continue;
      }
      var home = isOwn ? side.chain() : peer.chain();
      var source = isOwn ? AbiWord.of(bridge) : Hash32.ZERO;
      var amount = new BigInteger(1, log.data().toArray());
      if (log.topics().get(1).equals(source)) {
        paidOut.merge(home, amount, BigInteger::add);
      }
      if (log.topics().get(2).equals(source)) {
        paidOut.merge(home, amount.negate(), BigInteger::add);
      }
    }
    return paidOut;
  }

  private Map<TxPosition, List<ContractLog>> transfers(NodeClient node, long head) {
    return logs(node, head, TRANSFER, List.of(side.own(), side.wrapper()));
  }

  /** Returns the Exchanged events of a token conversion contract up to block {@code head}. */
  List<ReserveContract.Exchanged> exchanges(NodeClient node, long head, Address reserve) {
    return events(node, head, ReserveContract.Exchanged.TOPIC, reserve).stream()
        .map(ReserveContract.Exchanged::of)
        .toList();
  }

  /** Returns a contract's logs of one event up to block {@code head}. */
  List<ContractLog> events(NodeClient node, long head, Hash32 topic, Address contract) {
    return logs(node, head, topic, List.of(contract)).values().stream()
        .flatMap(List::stream)
        .toList();
  }

  private Map<TxPosition, List<ContractLog>> logs(
      NodeClient node, long head, Hash32 topic, List<Address> contracts) {
    var found = new LinkedHashMap<TxPosition, List<ContractLog>>();
    for (var from = firstBlock; from <= head; from += BLOCKS_PER_CALL) {
      var filter =
          Map.of(
              "fromBlock", NodeClient.at(from).getValue(),
              "toBlock", NodeClient.at(Math.min(head, from + BLOCKS_PER_CALL - 1)).getValue(),
              "address", contracts.stream().map(Address::toString).toList(),
              "topics", List.of(topic.toString()));
      for (var log : node.call("eth_getLogs", filter)) {
        found.computeIfAbsent(positionOf(log), _ -> new ArrayList<>()).add(contentOf(log));
      }
    }
    return found;
  }

  private static TxPosition positionOf(JsonNode log) {
    return new TxPosition(
        Quantity.readLong(log.required("blockNumber").asString()),
        Quantity.readLong(log.required("transactionIndex").asString()),
        Hash32.fromHex(log.required("transactionHash").asString()));
  }

  private static ContractLog contentOf(JsonNode log) {
    return new ContractLog(
        Address.fromHex(log.required("address").asString()),
        log.required("topics").valueStream().map(it -> Hash32.fromHex(it.asString())).toList(),
        Bytes.fromHex(log.required("data").asString()));
  }
}
