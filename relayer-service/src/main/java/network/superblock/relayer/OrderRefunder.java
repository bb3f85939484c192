package network.superblock.relayer;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.EscrowEvent;
import network.superblock.relayer.domain.EscrowLifecycle.Effect;
import network.superblock.relayer.domain.EscrowedOrder;
import network.superblock.relayer.domain.RefundBudget;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.service.failpoint.Failpoints;
import org.springframework.stereotype.Component;

/**
 * Refunds on-chain orders after their deadlines, by ordinary transactions that need no publisher.
 * It sends a batch, and the next one when that is mined. Methods block, and one thread at a time
 * may work on a rollup.
 */
@Component
final class OrderRefunder {

  /** How long a batch may stay in the mempool before the next one takes its nonces. */
  static final Duration REPLACE_AFTER = Duration.ofSeconds(30);

  /** The number of one account's transactions that geth's mempool guarantees to keep. */
  private static final int BATCH = 16;

  /** Since when the refund key may have had transactions in each rollup's mempool. */
  private final Map<ChainId, Instant> pendingSince = new ConcurrentHashMap<>();

  private final Map<ChainId, RefundBudget> budgets = new ConcurrentHashMap<>();

  private final RelayerProperties settings;
  private final EscrowedOrders orders;
  private final KeyPool keys;
  private final Outbox outbox;
  private final RollupNodes nodes;
  private final OrderReads reads;
  private final InstantSource clock;
  private final MeterRegistry meters;

  OrderRefunder(
      RelayerProperties settings,
      EscrowedOrders orders,
      KeyPool keys,
      Outbox outbox,
      RollupNodes nodes,
      OrderReads reads,
      InstantSource clock,
      MeterRegistry meters) {
    this.settings = settings;
    this.orders = orders;
    this.keys = keys;
    this.outbox = outbox;
    this.nodes = nodes;
    this.reads = reads;
    this.clock = clock;
    this.meters = meters;
  }

  /** Sends a rollup's next batch of refunds, unless the last one is still under way. */
  void refundDue(ChainId chain) {
    try {
      var due = orders.dueForRefund(chain, BATCH);
      if (due.isEmpty()) {
        pendingSince.remove(chain);
      } else if (outbox.hasLoaded()) {
        keys.takeForRefunds(chain).ifPresent(key -> refund(chain, due, key));
      }
    } catch (RuntimeException e) {
      // A rollup that does not respond must not keep a shared key from the other rollups' xTs.
      keys.endRefunds(chain);
      throw e;
    }
    if (!pendingSince.containsKey(chain)) {
      keys.endRefunds(chain);
    }
  }

  private void refund(ChainId chain, List<OnchainOrderRow> due, SigningKey key) {
    var nonce = reads.minedNonce(chain, key.address());
    var hasPending = reads.pendingNonce(chain, key.address()) > nonce;
    if (!hasPending) {
      pendingSince.remove(chain);
    } else if (!isStuck(chain)) {
      return;
    }
    var head = reads.head(chain);
    var expired = due.stream().filter(it -> it.fillDeadline().isBefore(head.time())).toList();
    if (expired.isEmpty()) {
      return;
    }
    var current = new RefundCost(chain, reads.pricesAfter(chain, head));
    var cost = hasPending ? current.outbidding() : current;
    for (var row : expired) {
      if (advance(row, key, nonce, cost)) {
        nonce++;
      }
    }
  }

  private boolean isStuck(ChainId chain) {
    var since = pendingSince.computeIfAbsent(chain, _ -> clock.instant());
    return !clock.instant().isBefore(since.plus(REPLACE_AFTER));
  }

  /** Runs an order's next step, and returns whether that has sent a refund with this nonce. */
  private boolean advance(OnchainOrderRow row, SigningKey key, long nonce, RefundCost cost) {
    var order = row.toOrder();
    if (order.state() instanceof EscrowedOrder.RefundSent sent
        && reads.hasReverted(row.chain(), sent.transaction())) {
      count(row.chain(), "reverted");
      order = orders.on(order, new EscrowEvent.RefundReverted()).order();
    }
    var step = orders.observe(order);
    var next = row.with(step.order());
    orders.store(row, next);
    var refund =
        step.effect() == Effect.REFUND
            ? sign(step.order(), key, nonce, cost)
            : Optional.<SignedTransaction>empty();
    if (refund.isEmpty()) {
      return false;
    }
    var signed = new EscrowEvent.RefundSigned(refund.get().hash());
    orders.store(next, next.with(orders.on(step.order(), signed).order()));
    pendingSince.put(row.chain(), clock.instant());
    Failpoints.reach("relayer.refund-stored");
    try {
      nodes.sendToMempool(row.chain(), refund.get());
    } catch (RuntimeException e) {
      // Back off, so that a key without ether does not repeat this in every round.
      orders.store(next, next);
      throw e;
    }
    count(row.chain(), "sent");
    return true;
  }

  /** Signs an order's refund. Returns empty if that would fail, or nothing pays for it. */
  private Optional<SignedTransaction> sign(
      EscrowedOrder order, SigningKey key, long nonce, RefundCost cost) {
    var terms = order.terms();
    var data = OrdersContract.refund(terms.id(), settings.feeRecipient());
    var estimate =
        reads.estimate(terms.chain(), key.address(), terms.contract(), data, RefundCost.MAX_GAS);
    if (estimate.isEmpty()) {
      count(terms.chain(), "would-fail");
      return Optional.empty();
    }
    var gas = Math.min(estimate.get() * 5 / 4, RefundCost.MAX_GAS);
    if (!pay(order, cost.of(gas))) {
      count(terms.chain(), "fee-too-low");
      return Optional.empty();
    }
    var body =
        Transaction.call(nonce, gas, cost.feeCap(), cost.prices().tip(), terms.contract(), data);
    return Optional.of(SignedTransaction.sign(body, key, terms.chain()));
  }

  /**
   * Returns whether an order's refund fee covers a cost, or else takes the cost of an own order
   * from the budget. A fee no longer counts once a refund has reverted without paying it.
   */
  private boolean pay(EscrowedOrder order, OrderCost cost) {
    var terms = order.terms();
    if (new OrderTerms(settings).refusalOf(cost).isPresent()) {
      return false;
    }
    var hasReverted = order.state() instanceof EscrowedOrder.Refunding it && it.reverts() > 0;
    var isCovered =
        settings
            .rateOf(terms.chain(), terms.token())
            .filter(rate -> !hasReverted && terms.refundFee().compareTo(cost.feeAt(rate)) >= 0)
            .isPresent();
    var budget =
        budgets.computeIfAbsent(terms.chain(), _ -> new RefundBudget(new Wei(settings.maxCost())));
    return isCovered || (terms.isOwn() && budget.spend(cost.now(), clock.instant()));
  }

  private void count(ChainId chain, String outcome) {
    meters
        .counter("superblock.relayer.refunds", "chain", chain.toString(), "outcome", outcome)
        .increment();
  }
}
