package network.superblock.market;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.market.Trade.Outcome;
import tools.jackson.databind.JsonNode;

/**
 * Records each on-chain order before it is sent, and later reads its fate from rollup A.
 * Thread-safe.
 */
final class Escrows {

  private static final Hash32 EXECUTED = Words.hash("OrderExecuted(address,uint256,address,bytes)");

  private record Signed(Hash32 id, OnchainOrder order, Hash32 transaction, boolean missesMinimum) {}

  private record Wallet(Address token, BigInteger funds, Queue<Signed> orders) {}

  /** The IDs in each kind of event. */
  private record Events(List<Hash32> opens, List<Hash32> fills, List<Hash32> refunds) {}

  /** Users send no transaction that opens an order before this time. */
  volatile Instant opensFrom = Instant.EPOCH;

  private final Exchange exchange;
  private final TokenHistory historyOfA;
  private final Map<Address, Wallet> wallets = new ConcurrentHashMap<>();
  private final Map<Hash32, Outcome> told = new ConcurrentHashMap<>();

  Escrows(Exchange exchange, TokenHistory historyOfA) {
    this.exchange = exchange;
    this.historyOfA = historyOfA;
  }

  /** Registers a user whose orders spend these funds. The zero address stands for ether. */
  void funded(Address user, Address token, BigInteger funds) {
    wallets.put(user, new Wallet(token, funds, new ConcurrentLinkedQueue<>()));
  }

  /** Records an order with its opening transaction, and returns the order's ID. */
  Hash32 signed(Address user, OnchainOrder order, Hash32 transaction, boolean missesMinimum) {
    var id =
        OrdersContract.orderId(exchange.a().chain(), exchange.contracts().orders(), user, order);
    requireNonNull(wallets.get(user))
        .orders()
        .add(new Signed(id, order, transaction, missesMinimum));
    return id;
  }

  void told(Hash32 orderId, Outcome outcome) {
    told.put(orderId, outcome);
  }

  EscrowBooks read() {
    if (wallets.isEmpty()) {
      return EscrowBooks.NONE;
    }
    var node = exchange.a().nodes().best();
    var head = node.height();
    var events =
        new Events(
            idsIn(node, head, OrdersContract.Open.TOPIC, 1),
            idsIn(node, head, EXECUTED, 2),
            idsIn(node, head, OrdersContract.Refunded.TOPIC, 1));
    return new EscrowBooks(
        wallets.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(it ->
                new EscrowBooks.User(
                    it.getKey(),
                    spent(node, it.getKey(), it.getValue()),
                    it.getValue().orders().stream()
                        .map(order -> book(node, order, events))
                        .toList()))
            .toList());
  }

  private List<Hash32> idsIn(NodeClient node, long head, Hash32 event, int topic) {
    return historyOfA.events(node, head, event, exchange.contracts().orders()).stream()
        .map(log -> log.topics().get(topic))
        .toList();
  }

  private EscrowBooks.Order book(NodeClient node, Signed signed, Events events) {
    var id = signed.id();
    return new EscrowBooks.Order(
        id,
        signed.order().amount().longValueExact(),
        signed.order().refundFee().longValueExact(),
        signed.missesMinimum(),
        Optional.ofNullable(told.get(id)),
        Collections.frequency(events.opens(), id),
        Collections.frequency(events.fills(), id),
        Collections.frequency(events.refunds(), id),
        balance(node, signed.order().token(), exchange.contracts().escrowOf(id)));
  }

  private static BigInteger spent(NodeClient node, Address user, Wallet wallet) {
    var decrease = wallet.funds().subtract(balance(node, wallet.token(), user));
    return wallet.token().equals(Address.ZERO)
        ? wallet.orders().stream()
            .map(it -> gasCost(node, it.transaction()))
            .reduce(decrease, BigInteger::subtract)
        : decrease;
  }

  private static BigInteger balance(NodeClient node, Address token, Address account) {
    return token.equals(Address.ZERO)
        ? node.balance(account).amount()
        : node.read(token, TokenContract.balanceOf(account));
  }

  /** Returns what a transaction has cost its sender; zero if it is in no block. */
  private static BigInteger gasCost(NodeClient node, Hash32 transaction) {
    var receipt = node.call("eth_getTransactionReceipt", transaction.toString());
    return number(receipt, "gasUsed")
        .multiply(number(receipt, "effectiveGasPrice"))
        .add(number(receipt, "l1Fee"));
  }

  private static BigInteger number(JsonNode receipt, String field) {
    return Quantity.read(receipt.path(field).asString("0x0"));
  }
}
