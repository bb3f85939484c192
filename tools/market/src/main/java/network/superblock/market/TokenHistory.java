package network.superblock.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.market.BookedXt.Run;
import tools.jackson.databind.JsonNode;

/** Reads from one rollup's own logs what has happened to the market's tokens since its opening. */
final class TokenHistory {

  private static final Hash32 TRANSFER = Words.hash("Transfer(address,address,uint256)");
  private static final int BLOCKS_PER_CALL = 100;

  /**
   * The tokens at one block. Each goes by its address on rollup A.
   *
   * @param runs the transactions that have minted or burnt, by their hash
   */
  record Snapshot(Map<Hash32, List<Run>> runs, Map<Address, BigInteger> supply) {}

  private record Place(long height, long index, Hash32 transaction) {}

  private final RollupNodes nodes;
  private final Map<Address, Address> onA;
  private final Hash32 issuer;
  private final long firstBlock;

  /**
   * Begins at the rollup's present block. What the tokens mint for {@code issuer} is their issue.
   */
  TokenHistory(Exchange.Side side, Exchange.Side a, Address issuer) {
    this.nodes = side.nodes();
    this.onA = Map.of(side.gold(), a.gold(), side.silver(), a.silver());
    this.issuer = AbiWord.of(issuer);
    this.firstBlock = nodes.best().height();
  }

  /** Reads the whole history again, so a reorg leaves nothing behind. */
  Snapshot read() {
    var node = nodes.best();
    var head = node.height();
    var supply = new TreeMap<Address, BigInteger>();
    onA.forEach((token, name) ->
        supply.put(name, node.read(token, TokenContract.totalSupply(), NodeClient.at(head))));
    var runs = new LinkedHashMap<Hash32, List<Run>>();
    transfers(node, head)
        .forEach((place, logs) -> {
          var minted = minted(logs);
          if (!minted.isEmpty()) {
            runs.computeIfAbsent(place.transaction(), _ -> new ArrayList<>())
                .add(new Run(place.height(), minted));
          }
        });
    return new Snapshot(runs, supply);
  }

  /** Lists the blocks in which one of these accounts has paid with a token. */
  SortedSet<Long> blocksWithPaymentsOf(List<Address> accounts) {
    var senders = accounts.stream().map(AbiWord::of).toList();
    var node = nodes.best();
    var heights = new TreeSet<Long>();
    transfers(node, node.height())
        .forEach((place, logs) -> {
          if (logs.stream().anyMatch(log -> senders.contains(log.topics().get(1)))) {
            heights.add(place.height());
          }
        });
    return heights;
  }

  /** Sums up the mints and burns among a transaction's logs. */
  Map<Address, BigInteger> minted(List<ContractLog> logs) {
    var minted = new TreeMap<Address, BigInteger>();
    for (var log : logs) {
      var token = onA.get(log.contract());
      if (token == null || !log.topics().getFirst().equals(TRANSFER)) {
        continue;
      }
      var amount = new BigInteger(1, log.data().toArray());
      var receiver = log.topics().get(2);
      if (receiver.equals(Hash32.ZERO)) {
        minted.merge(token, amount.negate(), BigInteger::add);
      } else if (log.topics().get(1).equals(Hash32.ZERO) && !receiver.equals(issuer)) {
        minted.merge(token, amount, BigInteger::add);
      }
    }
    return minted;
  }

  private Map<Place, List<ContractLog>> transfers(NodeClient node, long head) {
    var found = new LinkedHashMap<Place, List<ContractLog>>();
    for (var from = firstBlock; from <= head; from += BLOCKS_PER_CALL) {
      var filter =
          Map.of(
              "fromBlock", NodeClient.at(from).getValue(),
              "toBlock", NodeClient.at(Math.min(head, from + BLOCKS_PER_CALL - 1)).getValue(),
              "address", onA.keySet().stream().map(Address::toString).toList(),
              "topics", List.of(TRANSFER.toString()));
      for (var log : node.call("eth_getLogs", filter)) {
        found.computeIfAbsent(placeOf(log), _ -> new ArrayList<>()).add(contentOf(log));
      }
    }
    return found;
  }

  private static Place placeOf(JsonNode log) {
    return new Place(
        Long.decode(log.required("blockNumber").asString()),
        Long.decode(log.required("transactionIndex").asString()),
        Hash32.fromHex(log.required("transactionHash").asString()));
  }

  private static ContractLog contentOf(JsonNode log) {
    return new ContractLog(
        Address.fromHex(log.required("address").asString()),
        log.required("topics").valueStream().map(it -> Hash32.fromHex(it.asString())).toList(),
        Bytes.fromHex(log.required("data").asString()));
  }
}
