package network.superblock.relayer.domain.escrow;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.escrow.EscrowEffect.CountRefund;
import network.superblock.relayer.domain.escrow.EscrowEffect.Inspect;
import network.superblock.relayer.domain.escrow.EscrowEffect.RefundOutcome;
import network.superblock.relayer.domain.escrow.EscrowEffect.Send;
import network.superblock.relayer.domain.escrow.EscrowEffect.StoreRefund;
import network.superblock.relayer.domain.escrow.EscrowInput.Inspected;
import network.superblock.relayer.domain.escrow.EscrowInput.Inspection;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Deposit;
import network.superblock.relayer.domain.escrow.Refund.Pool;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.terms.Terms;

/**
 * Refunds a rollup's orders in rounds, by ordinary transactions that need no publisher. A round
 * sends a batch once the last one is mined or stuck. See docs/operators/relayer.md, "Refunds".
 */
public final class Refunds {

  /** How long a batch may stay in the mempool before the next one takes its nonces. */
  public static final Duration REPLACE_AFTER = Duration.ofSeconds(30);

  /** The number of one account's transactions that geth's mempool guarantees to keep. */
  private static final int BATCH = 16;

  private static final Duration POLL = Duration.ofMillis(500);

  final Turns due = new Turns();

  private final ChainId chain;
  private final Terms terms;
  private final KeyPool keys;
  private final RefundLedger ledger;
  private final Consumer<EscrowEffect> effects;
  private final BiConsumer<Hash32, EscrowEvent> orders;

  /** The orders of the round that is running. */
  private List<Deposit> inspecting = List.of();

  /** Whether a reorg was found after that round began, so that it may have read lost blocks. */
  private boolean isOutdated;

  /** When the next round may start. It is never while one is running. */
  private Instant nextRound = Instant.MIN;

  /** Since when the refund key's transactions have been waiting; never if it has none. */
  private Instant waitingSince = Instant.MAX;

  /** Creates the refunds of a rollup, which tell {@code orders} what happens to each order. */
  Refunds(
      ChainId chain,
      Terms terms,
      KeyPool keys,
      Consumer<EscrowEffect> effects,
      BiConsumer<Hash32, EscrowEvent> orders) {
    this.chain = chain;
    this.terms = terms;
    this.keys = keys;
    this.effects = effects;
    this.orders = orders;
    this.ledger = new RefundLedger(terms.maxCost());
  }

  void restore(Refund refund) {
    ledger.add(refund);
    if (refund.state() instanceof Refund.Pending(var sentAt)) {
      waitingSince = sentAt;
    }
  }

  /** Starts a round if there is work for one. */
  void startDue(Function<Hash32, Optional<EscrowedOrder>> book, Instant now) {
    if (now.isBefore(nextRound)) {
      return;
    }
    var pending = ledger.pending();
    if (pending.isEmpty() && due.isEmpty()) {
      waitingSince = Instant.MAX;
      keys.endRefunds(chain);
      return;
    }
    if (!keys.takeForRefunds(chain)) {
      return;
    }
    var batch = new LinkedHashMap<Hash32, Deposit>();
    if (!isWaiting(now)) {
      ledger.latest().stream()
          .flatMap(it -> book.apply(it.order()).stream())
          .filter(it -> it.state() instanceof EscrowedOrder.Refunding)
          .forEach(it -> batch.put(it.id(), it.deposit()));
      var users = new HashSet<Address>();
      for (var i = 0; i < BATCH; i++) {
        due.take(it -> users.add(it.user())).ifPresent(it -> batch.put(it.id(), it.deposit()));
      }
    }
    inspecting = List.copyOf(batch.values());
    nextRound = Instant.MAX;
    isOutdated = false;
    effects.accept(new Inspect(chain, keys.refundKey(), pending, inspecting));
  }

  private boolean isWaiting(Instant now) {
    return !waitingSince.equals(Instant.MAX) && now.isBefore(waitingSince.plus(REPLACE_AFTER));
  }

  /** Ends a round without a result, and returns its orders. */
  List<Deposit> notInspected(Instant now) {
    // A rollup that does not respond must not keep a shared key from the other rollups' xTs.
    keys.endRefunds(chain);
    nextRound = now.plus(RelayLifecycle.RETRY_DELAY);
    return inspecting;
  }

  /**
   * Settles the mined refunds, sends the next batch if it is time, and returns the round's orders.
   */
  List<Deposit> inspected(Inspected state, Predicate<Hash32> isDue, Instant now) {
    if (isOutdated) {
      return notInspected(now);
    }
    nextRound = now.plus(POLL);
    ledger.latest().stream()
        .filter(it -> it.nonce() < state.minedNonce() || !it.sender().equals(keys.refundKey()))
        .forEach(it -> settle(it, state, now));
    inspecting.forEach(it -> observe(it.id(), state));
    var isIdle = !state.hasPending() && ledger.latest().isEmpty();
    if (isIdle || waitingSince.equals(Instant.MAX)) {
      waitingSince = isIdle ? Instant.MAX : now;
    }
    if (!isWaiting(now)) {
      send(inspecting.stream().filter(it -> isDue.test(it.id())).toList(), state, now);
    }
    if (!isWaiting(now)) {
      keys.endRefunds(chain);
    }
    return inspecting;
  }

  private void observe(Hash32 id, Inspected state) {
    var escrow = requireNonNull(state.orders().get(id)).escrow();
    orders.accept(id, new EscrowEvent.Observed(escrow, state.height()));
  }

  private void settle(Refund last, Inspected state, Instant now) {
    for (var refund : ledger.withNonceOf(last)) {
      var receipt = state.receipts().get(refund);
      if (receipt != null && receipt.succeeded()) {
        var refunded = new EscrowEvent.Observed(EscrowEvent.Escrow.REFUNDED, state.height());
        orders.accept(refund.order(), refunded);
      } else if (receipt != null && !ledger.hasRevertedBefore(refund)) {
        count(refund.order(), RefundOutcome.REVERTED);
        orders.accept(refund.order(), new EscrowEvent.RefundReverted());
      }
    }
    ledger
        .settle(last, state.receipts(), state.height(), now)
        .forEach(refund -> effects.accept(new StoreRefund(refund)));
  }

  /** Gives each nonce to the order that has it already, or else to the next one in turn. */
  private void send(List<Deposit> candidates, Inspected state, Instant now) {
    var waiting = new ArrayDeque<Deposit>();
    var underWay = ledger.latest().stream().map(Refund::order).collect(toSet());
    candidates.stream().filter(it -> !underWay.contains(it.id())).forEach(waiting::add);
    var batch = new ArrayList<Refund>();
    for (var nonce = state.minedNonce(); batch.size() < BATCH; nonce++) {
      var next = nonce;
      var earlier = ledger.latest().stream().filter(it -> it.nonce() == next).findFirst();
      var number = earlier.map(it -> it.number() + 1).orElse(0);
      Function<Deposit, Optional<Refund>> plan =
          order -> plan(order, next, number, state, !batch.isEmpty(), now);
      var refund =
          earlier
              .flatMap(it -> candidates.stream().filter(c -> c.id().equals(it.order())).findFirst())
              .flatMap(plan);
      while (refund.isEmpty() && !waiting.isEmpty()) {
        refund = plan.apply(waiting.removeFirst());
      }
      if (refund.isEmpty()) {
        break;
      }
      batch.add(refund.get());
      ledger.add(refund.get());
      effects.accept(new StoreRefund(refund.get()));
      orders.accept(refund.get().order(), new EscrowEvent.RefundPending());
      count(refund.get().order(), RefundOutcome.SENT);
    }
    if (!batch.isEmpty()) {
      waitingSince = now;
      effects.accept(new Send(batch));
    } else if (!ledger.latest().isEmpty() && due.isEmpty()) {
      nextRound = now.plus(RelayLifecycle.RETRY_DELAY);
    }
  }

  /**
   * Decides who pays for an order's refund. Returns empty if nobody does now.
   *
   * @param isBatchOpen whether this round's refunds take a part of the budgets, which they will
   *     probably give back
   */
  private Optional<Refund> plan(
      Deposit order, long nonce, int number, Inspected state, boolean isBatchOpen, Instant now) {
    var inspection = requireNonNull(state.orders().get(order.id()));
    var fee = terms.valueOf(chain, order.token(), order.refundFee());
    if (!state.time().isAfter(order.fillDeadline())) {
      orders.accept(order.id(), new EscrowEvent.RefundPending());
      return Optional.empty();
    }
    if (!order.isOwn() && fee.equals(Wei.ZERO)) {
      var problem = "The order names another relayer, and pays this one no refund fee";
      orders.accept(order.id(), new EscrowEvent.NotRefunded(problem, /* isFinal= */ true));
      return Optional.empty();
    }
    if (inspection.gas().isEmpty()) {
      return refuse(
          order,
          RefundOutcome.WOULD_FAIL,
          "The refund would fail, as it does if the user refuses ether or the token has frozen the user");
    }
    // With one refund at a time, a user who makes them revert is stopped after the second.
    // A reorg can leave a user with two, and neither may block the other's replacement.
    var own = ledger.latest().stream().filter(it -> it.user().equals(order.user())).toList();
    if (!own.isEmpty() && own.stream().noneMatch(it -> it.nonce() == nonce)) {
      return Optional.empty();
    }
    if (ledger.revertsOf(order.user(), now) >= EscrowLifecycle.MAX_REVERTS) {
      return refuse(
          order,
          RefundOutcome.OVER_BUDGET,
          "Two of this user's refunds have reverted within an hour");
    }
    var refund = refundOf(order, nonce, number, inspection, fee, state, now);
    var isUnpaid = refund.pool() == Pool.SUBSIDY;
    if ((order.isOwn() || !isUnpaid) && ledger.fits(refund, now)) {
      return Optional.of(refund);
    }
    if (isBatchOpen && !isUnpaid) {
      return Optional.empty();
    }
    return isUnpaid
        ? refuse(order, RefundOutcome.FEE_TOO_LOW, "The refund fee does not cover the gas now")
        : refuse(
            order,
            RefundOutcome.OVER_BUDGET,
            "Reverted refunds have used up the relayer's budget for this hour");
  }

  private Refund refundOf(
      Deposit order,
      long nonce,
      int number,
      Inspection inspection,
      Wei fee,
      Inspected state,
      Instant now) {
    var gas = Math.min(inspection.gas().orElseThrow() * 5 / 4, RefundCost.MAX_GAS);
    var prices = state.hasPending() ? state.prices().outbidding() : state.prices();
    var ifPaid = inspection.hasCode() ? Pool.CONTRACTS : Pool.ACCOUNTS;
    return new Refund(
        chain,
        keys.refundKey(),
        nonce,
        number,
        order.id(),
        order.contract(),
        order.user(),
        gas,
        prices,
        fee,
        fee.compareTo(prices.now(gas)) >= 0 ? ifPaid : Pool.SUBSIDY,
        new Refund.Pending(now));
  }

  private Optional<Refund> refuse(Deposit order, RefundOutcome outcome, String problem) {
    count(order.id(), outcome);
    orders.accept(order.id(), new EscrowEvent.NotRefunded(problem, /* isFinal= */ false));
    return Optional.empty();
  }

  /** Follows the refunds again that a reorg after a block may have removed. */
  void rewind(long height, Instant now) {
    isOutdated = true;
    for (var refund : ledger.rewind(height, now)) {
      effects.accept(new StoreRefund(refund));
      waitingSince = now;
    }
  }

  private void count(Hash32 order, RefundOutcome outcome) {
    effects.accept(new CountRefund(chain, order, outcome));
  }
}
