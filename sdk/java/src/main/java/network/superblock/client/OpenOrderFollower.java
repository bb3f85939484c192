package network.superblock.client;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OnchainOrderReport.OrderStatus;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.Escrow;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * Follows one on-chain order, within one time limit. Its rollup says whether it is open, filled or
 * refunded, and the relayer only says why. Not thread-safe.
 */
final class OpenOrderFollower {

  private static final Duration POLL = Duration.ofMillis(250);

  /** How long the relayer may take for a hint, before the wait looks at the rollup again. */
  private static final Duration HINT_TIMEOUT = Duration.ofSeconds(3);

  /** How long after a fill's block the network may still lack the report of its xT. */
  private static final Duration REPORT_DELAY = Duration.ofMinutes(1);

  /** The longest pause between two looks at the rollup, while the relayer streams its reports. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

  /**
   * How long after its deadline an order may wait for a refund, if the relayer names no problem.
   */
  private static final Duration REFUND_DELAY = Duration.ofMinutes(5);

  /** The widest range that a rollup's {@code eth_getLogs} accepts. */
  private static final long LOG_BLOCKS = 10_000;

  private static final String FILL_SELECTOR =
      OrderState.hashOf(
              "fill(address,(address,uint256,uint256,uint32,uint96,"
                  + "(address,bytes,address,uint256,address,uint256,address,uint256,bool)))")
          .toString()
          .substring(0, 10);

  private final SuperblockClient client;
  private final RelayerApi relayer;
  private final ChainId chain;
  private final NodeClient rollup;
  private final Retries retries;
  private String lastState = "it is not opened";
  private final Disposable.Swap stream = Disposables.swap();
  private Duration nextStreamAt = Duration.ZERO;

  /** The relayer's last event, while its stream is open. */
  private volatile Optional<OnchainOrderReport> streamed = Optional.empty();

  OpenOrderFollower(SuperblockClient client, ChainId chain, Retries retries) {
    this.client = client;
    this.relayer = client.withTimeout(HINT_TIMEOUT).relayer();
    this.chain = chain;
    this.rollup = client.rollup(chain);
    this.retries = retries;
  }

  /** Waits for a transaction's receipt, and then for the one order that it has opened. */
  XtReport untilOpenedBy(Address mailbox, Hash32 transaction, StatusName goal) {
    lastState = "transaction %s is in no block".formatted(transaction);
    var events =
        await(() -> rollup.receipt(transaction)).logs().stream()
            .filter(log -> AppContracts.withOrders(mailbox, log.contract()).isPresent())
            .filter(log -> log.topics().indexOf(OrdersContract.Open.TOPIC) == 0)
            .toList();
    var ids = events.stream().map(log -> log.topics().get(1)).toList();
    if (ids.size() != 1) {
      throw new IllegalArgumentException(
          "transaction %s must open one order, but has opened %s".formatted(transaction, ids));
    }
    return until(events.getFirst().contract(), ids.getFirst(), goal);
  }

  /** Waits until an order is filled, and its xT has the status {@code goal} or a later one. */
  XtReport until(Address orders, Hash32 orderId, StatusName goal) {
    try {
      return client.waitFor(await(() -> look(orders, orderId)), goal, retries.remaining());
    } finally {
      stream.dispose();
    }
  }

  /** Returns the xT that has filled an order, if there is one yet. */
  private Optional<XtId> look(Address orders, Hash32 orderId) {
    var escrow = rollup.read(orders, OrdersContract.escrow(orderId));
    return switch (escrow.status()) {
      case NONE -> Optional.empty();
      case OPEN -> {
        var hint = hint(orderId);
        lastState = "it is open" + hint.map(it -> it.reason()).map(it -> ". " + it).orElse("");
        hint.filter(it -> it.status() == OrderStatus.FILLED)
            .map(OnchainOrderReport::xtId)
            .ifPresent(xt -> requireUnbroken(xt, escrow));
        if (hint.filter(it -> it.status() == OrderStatus.FILLED).isEmpty()) {
          requireRefundable(orders, orderId, escrow, hint.map(OnchainOrderReport::refundProblem));
          follow(orderId);
        }
        yield Optional.empty();
      }
      case FILLED -> {
        lastState = "it is filled, so do not open it again";
        yield fillOf(orders, escrow.user(), orderId);
      }
      case REFUNDED ->
          throw new XtException.Refunded(
              orderId, hint(orderId).map(OnchainOrderReport::reason).orElse(null));
    };
  }

  /** Asks the relayer about an order. It may be down, or may lie. */
  private Optional<OnchainOrderReport> hint(Hash32 orderId) {
    try {
      return streamed.or(() -> Optional.of(relayer.order(orderId)));
    } catch (ApiException _) {
      return Optional.empty();
    }
  }

  /** Opens the relayer's stream of an order, unless one is open or has just failed. */
  private void follow(Hash32 orderId) {
    if ((stream.get() == null || stream.get().isDisposed())
        && retries.elapsed().compareTo(nextStreamAt) >= 0) {
      nextStreamAt = retries.elapsed().plus(LONGEST_PAUSE);
      stream.update(
          relayer
              .events(orderId)
              .mapNotNull(ServerSentEvent::data)
              .onErrorComplete()
              .doFinally(_ -> streamed = Optional.empty())
              .subscribe(report -> streamed = Optional.of(report)));
    }
  }

  /** Throws if an open order's deadline has passed, and no relayer is about to refund it. */
  private void requireRefundable(
      Address orders, Hash32 orderId, Escrow escrow, Optional<String> problem) {
    var limit =
        Instant.ofEpochSecond(escrow.fillDeadline())
            .plus(problem.isPresent() ? Duration.ZERO : REFUND_DELAY);
    if (rollup.time().isAfter(limit)) {
      throw new XtException.Stuck(orders, orderId, escrow.user(), problem.orElse(null));
    }
  }

  /** Waits for the next look. It makes no request while the stream says that the order waits. */
  private boolean pause() {
    var end = retries.elapsed().plus(LONGEST_PAUSE);
    while (retries.sleep(POLL)) {
      if (retries.elapsed().compareTo(end) >= 0
          || streamed
              .filter(it -> it.status() == OrderStatus.OPEN && it.refundProblem() == null)
              .isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Throws if an xT of the order's user is broken, which can pay elsewhere and leave it open. */
  private void requireUnbroken(XtId xt, Escrow escrow) {
    var report = client.xts().get(xt);
    var users = report.users();
    if (report.status() == StatusName.BROKEN && users != null && users.contains(escrow.user())) {
      throw new XtException.Broken(report);
    }
  }

  /** Finds the xT with the transaction that has filled an order. Anybody may have sent it. */
  private Optional<XtId> fillOf(Address orders, Address user, Hash32 orderId) {
    var nonce = new BigInteger(1, orderId.toArray());
    // A signed order whose nonce is this order's ID emits the same event, and leaves that nonce
    // used.
    var hasTwin = OrderState.isNonceUsed(rollup, user, nonce);
    List<String> topics = OrderState.topicsOf(user, nonce).stream().map(Hash32::toString).toList();
    for (var last = rollup.height(); last >= 0; last -= LOG_BLOCKS) {
      var filter =
          Map.of(
              "address", orders.toString(),
              "topics", topics,
              "fromBlock", "0x%x".formatted(Math.max(0, last - LOG_BLOCKS + 1)),
              "toBlock", "0x%x".formatted(last));
      for (var log : rollup.call("eth_getLogs", filter)) {
        var transaction = Hash32.fromHex(log.path("transactionHash").asString());
        if (!hasTwin || callsFill(transaction, orders)) {
          return xtWith(transaction);
        }
      }
    }
    if (hasTwin) {
      throw new ApiException.BadResponse(
          "the order has run, so do not open it again. Its transaction is unknown");
    }
    return Optional.empty();
  }

  private boolean callsFill(Hash32 transaction, Address orders) {
    var call = rollup.call("eth_getTransactionByHash", transaction.toString());
    return call.path("to").asString("").equalsIgnoreCase(orders.toString())
        && call.path("input").asString("").startsWith(FILL_SELECTOR);
  }

  private Optional<XtId> xtWith(Hash32 transaction) {
    var xt =
        client.xts().withHash(transaction, chain).items().stream()
            .filter(it ->
                it.status().hasReached(StatusName.COMMITTED) || it.status() == StatusName.BROKEN)
            .map(XtReport::xtId)
            .findFirst();
    if (xt.isEmpty() && rollup.blockOf(transaction).filter(this::isOld).isPresent()) {
      throw new ApiException.BadResponse(
          "the order has run in transaction %s, so do not open it again. The network knows no xT with it"
              .formatted(transaction));
    }
    return xt;
  }

  private boolean isOld(long height) {
    return rollup.timestampOf(height).plus(REPORT_DELAY).isBefore(rollup.time());
  }

  /** Repeats a request until it has a result. It backs off while the request fails. */
  private <T> T await(Supplier<Optional<T>> request) {
    while (true) {
      var isOutage = false;
      try {
        var result = request.get();
        if (result.isPresent()) {
          return result.get();
        }
      } catch (ApiException e) {
        isOutage = e.isTemporary();
        if (!isOutage && !(e instanceof ApiException.Refused it && it.is("not-found"))) {
          throw e;
        }
      } catch (NodeException.Unreachable _) {
        isOutage = true;
      }
      if (!(isOutage ? retries.pause(POLL) : pause())) {
        throw new XtException.TimedOut(null, retries.elapsed(), lastState);
      }
    }
  }
}
