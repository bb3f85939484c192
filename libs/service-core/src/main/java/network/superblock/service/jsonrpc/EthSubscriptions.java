package network.superblock.service.jsonrpc;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.service.security.Caller;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves {@code eth_subscribe} for one WebSocket connection. It implements each subscription by
 * polling a filter on the execution client, which therefore need not support WebSockets.
 */
final class EthSubscriptions {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Duration POLL = Duration.ofMillis(100);
  static final int PER_CONNECTION = 16;
  private static final String HEADS = "newHeads";
  private static final String PENDING = "newPendingTransactions";

  private final JsonRpcMethods methods;
  private final Caller caller;
  private final Supplier<?> head;
  private final Set<JsonNode> ids = ConcurrentHashMap.newKeySet();
  private final Queue<Flux<JsonNode>> unstarted = new ConcurrentLinkedQueue<>();
  private boolean closed;

  EthSubscriptions(JsonRpcMethods methods, Caller caller, Supplier<?> head) {
    this.methods = methods;
    this.caller = caller;
    this.head = head;
  }

  Mono<JsonNode> call(String method, ArrayNode parameters) {
    return switch (method) {
      case "eth_subscribe" -> subscribe(parameters);
      case "eth_unsubscribe" -> Mono.just(NODES.booleanNode(remove(parameters.path(0))));
      default -> methods.call(caller, method, parameters);
    };
  }

  /** Streams the notifications of the WebSocket subscriptions created since the last call. */
  Flux<byte[]> newNotifications() {
    var started = List.copyOf(unstarted);
    unstarted.clear();
    return Flux.merge(started).map(JsonMapper.shared()::writeValueAsBytes);
  }

  synchronized void close() {
    closed = true;
    List.copyOf(ids).forEach(this::remove);
  }

  private Mono<JsonNode> subscribe(ArrayNode parameters) {
    var kind = parameters.path(0).isString() ? parameters.remove(0).stringValue() : "";
    var filter =
        switch (kind) {
          case HEADS -> request("eth_newBlockFilter");
          case PENDING -> methods.call(caller, "eth_newPendingTransactionFilter", parameters);
          case "logs" ->
              request(
                  "eth_newFilter",
                  parameters.hasNonNull(0) ? parameters.get(0) : NODES.objectNode());
          default ->
              throw JsonRpcException.invalidParams(
                  "subscribe to newHeads, logs or newPendingTransactions");
        };
    return filter.doOnNext(id -> add(id, kind));
  }

  private synchronized void add(JsonNode id, String kind) {
    if (closed || ids.size() >= PER_CONNECTION) {
      uninstall(id);
      throw JsonRpcException.limitExceeded("there are too many subscriptions");
    }
    ids.add(id);
    unstarted.add(notifications(id, kind));
  }

  private synchronized boolean remove(JsonNode id) {
    if (!ids.remove(id)) {
      return false;
    }
    uninstall(id);
    return true;
  }

  private void uninstall(JsonNode id) {
    // Ignore a failed eth_uninstallFilter: the execution client expires unused filters.
    var _ = request("eth_uninstallFilter", id).onErrorComplete().subscribe();
  }

  /**
   * Polls the filter behind an {@code eth_subscribe} subscription, and emits each change. A failure
   * closes the WebSocket, so that the wallet knows that it may have missed events.
   */
  private Flux<JsonNode> notifications(JsonNode id, String kind) {
    return Flux.interval(POLL)
        .takeWhile(_ -> ids.contains(id))
        // Poll block and log filters only when the chain head changes, and pending-transaction
        // filters twice a second.
        .distinctUntilChanged(tick -> kind.equals(PENDING) ? tick / 5 : head.get())
        .onBackpressureLatest()
        .concatMap(_ -> request("eth_getFilterChanges", id).flatMapIterable(JsonNode::values), 0)
        .concatMap(change -> kind.equals(HEADS) ? header(change) : Mono.just(change))
        .map(result -> notification(id, result))
        .onErrorComplete(_ -> !ids.contains(id));
  }

  private Mono<JsonNode> header(JsonNode hash) {
    return request("eth_getBlockByHash", hash, NODES.booleanNode(false))
        .ofType(ObjectNode.class)
        .map(block -> block.remove(List.of("transactions", "uncles", "withdrawals")));
  }

  private static JsonNode notification(JsonNode id, JsonNode result) {
    var message = NODES.objectNode().put("jsonrpc", "2.0").put("method", "eth_subscription");
    message.putObject("params").set("subscription", id).set("result", result);
    return message;
  }

  private Mono<JsonNode> request(String method, JsonNode... parameters) {
    return Mono.defer(
        () -> methods.call(caller, method, NODES.arrayNode().addAll(List.of(parameters))));
  }
}
