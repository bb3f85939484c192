package network.superblock.clients.execution.anvil;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements {@code eth_newFilter} and related methods for canonical blocks only. Anvil's own
 * filters would also report blocks that are mined for a vote and rolled back. Not thread-safe.
 */
final class AnvilFilters {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final int MAX_FILTERS = 4_096;
  private static final int MAX_CHANGES = 256;
  private static final int MAX_CRITERIA_LENGTH = 16_384;

  private sealed interface Filter {}

  private record BlockFilter(long seen) implements Filter {}

  private record Logs(long seen, ObjectNode criteria) implements Filter {}

  private record Pending(ArrayNode hashes) implements Filter {}

  private final EthereumRpc rpc;
  // Users' JSON-RPC filters by id. The least recently polled one is evicted first.
  private final SequencedMap<String, Filter> filters = new LinkedHashMap<>();

  AnvilFilters(EthereumRpc rpc) {
    this.rpc = rpc;
  }

  /** Handles {@code eth_newFilter} and related RPC methods; returns empty for any other method. */
  Optional<JsonNode> handle(String method, ArrayNode parameters) {
    var first = parameters.path(0);
    var id = first.isString() ? first.stringValue() : "";
    return Optional.ofNullable(
        switch (method) {
          case "eth_newBlockFilter" -> install(new BlockFilter(head()));
          case "eth_newPendingTransactionFilter" -> install(new Pending(NODES.arrayNode()));
          case "eth_newFilter" -> install(logFilter(first));
          case "eth_getFilterChanges" -> changes(id);
          case "eth_getFilterLogs" -> {
            if (!(filters.get(id) instanceof Logs logs)) {
              throw notFound();
            }
            yield rpc.forward("eth_getLogs", logs.criteria());
          }
          case "eth_uninstallFilter" -> NODES.booleanNode(filters.remove(id) != null);
          default -> null;
        });
  }

  void submitted(Hash32 transaction) {
    var hash = NODES.stringNode(transaction.toString());
    for (var filter : filters.values()) {
      if (filter instanceof Pending(var hashes) && hashes.size() < MAX_CHANGES) {
        hashes.add(hash);
      }
    }
  }

  /** Resets users' block and log filters to {@code head}, so they report a reorg's new blocks. */
  void rewindTo(BlockNumber head) {
    filters.replaceAll((_, filter) ->
        switch (filter) {
          case BlockFilter(var seen) -> new BlockFilter(Math.min(seen, head.value()));
          case Logs(var seen, var criteria) -> new Logs(Math.min(seen, head.value()), criteria);
          case Pending pending -> pending;
        });
  }

  private Logs logFilter(JsonNode given) {
    if (!(given instanceof ObjectNode criteria)
        || given.toString().length() > MAX_CRITERIA_LENGTH) {
      throw JsonRpcException.invalidParams("a filter is an object of at most 16 KiB");
    }
    // Have anvil validate the user's log filter, by installing it there and removing it again.
    rpc.forward("eth_uninstallFilter", rpc.forward("eth_newFilter", criteria));
    return new Logs(head(), criteria);
  }

  private JsonNode install(Filter filter) {
    var id = "0x" + UUID.randomUUID().toString().replace("-", "");
    filters.put(id, filter);
    if (filters.size() > MAX_FILTERS) {
      filters.pollFirstEntry();
    }
    return NODES.stringNode(id);
  }

  private JsonNode changes(String id) {
    return switch (filters.get(id)) {
      case null -> throw notFound();
      case Pending(var hashes) -> {
        filters.putLast(id, new Pending(NODES.arrayNode()));
        yield hashes;
      }
      case BlockFilter(var seen) -> {
        var last = Math.min(head(), seen + MAX_CHANGES);
        var hashes = NODES.arrayNode();
        for (var number = seen + 1; number <= last; number++) {
          rpc.header(new BlockNumber(number))
              .ifPresent(block -> hashes.add(block.hash().toString()));
        }
        filters.putLast(id, new BlockFilter(last));
        yield hashes;
      }
      case Logs(var seen, var criteria) -> {
        var head = head();
        var from = Math.max(seen + 1, numberOr(criteria.path("fromBlock"), 0));
        var to = Math.min(head, numberOr(criteria.path("toBlock"), head));
        var range = criteria.deepCopy().put("fromBlock", Hex.of(from)).put("toBlock", Hex.of(to));
        var logs = from > to ? NODES.arrayNode() : rpc.forward("eth_getLogs", range);
        filters.putLast(id, new Logs(head, criteria));
        yield logs;
      }
    };
  }

  private long head() {
    return Hex.quantity(rpc.call("eth_blockNumber"));
  }

  private static long numberOr(JsonNode block, long otherwise) {
    return block.isString() && block.stringValue().startsWith("0x")
        ? Hex.quantity(block)
        : otherwise;
  }

  private static JsonRpcException notFound() {
    return JsonRpcException.refused("filter not found");
  }
}
