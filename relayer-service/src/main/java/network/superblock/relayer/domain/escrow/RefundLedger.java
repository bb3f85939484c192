package network.superblock.relayer.domain.escrow;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.escrow.Refund.Pending;
import network.superblock.relayer.domain.escrow.Refund.Pool;
import network.superblock.relayer.domain.escrow.Refund.Settled;
import network.superblock.relayer.domain.terms.Budget;

/** A rollup's pending refunds and those of the last hour, and what they take of each budget. */
final class RefundLedger {

  private record Nonce(Address sender, long value) {

    static Nonce of(Refund refund) {
      return new Nonce(refund.sender(), refund.nonce());
    }
  }

  private final Wei limit;
  private final Map<Pool, Budget<Nonce>> budgets = new EnumMap<>(Pool.class);

  /** The transactions with each unused nonce, oldest first. Only one of them can be mined. */
  private final Map<Nonce, List<Refund>> pending = new LinkedHashMap<>();

  /** The settled refunds, oldest first. */
  private final Deque<Refund> settled = new ArrayDeque<>();

  /** How many of each user's settled refunds have reverted. */
  private final Map<Address, Integer> reverts = new HashMap<>();

  /** The pending nonces whose refund had reverted before a rewind. */
  private final Set<Nonce> revertedBefore = new HashSet<>();

  RefundLedger(Wei limit) {
    this.limit = limit;
  }

  /** Adds a refund. The settled ones come in the order of their times. */
  void add(Refund refund) {
    var user = refund.user().toString();
    if (refund.state() instanceof Settled it) {
      settled.addLast(refund);
      budgetOf(refund.pool()).spend(user, it.unpaid(), it.at());
      countRevert(refund, 1);
    } else {
      pending.computeIfAbsent(Nonce.of(refund), _ -> new ArrayList<>()).add(refund);
      budgetOf(refund.pool()).risk(Nonce.of(refund), user, refund.maxCost());
    }
  }

  List<Refund> pending() {
    return pending.values().stream().flatMap(List::stream).toList();
  }

  List<Refund> withNonceOf(Refund refund) {
    return pending.getOrDefault(Nonce.of(refund), List.of());
  }

  /** Returns whether a pending refund's revert is counted, because a rewind has undone it. */
  boolean hasRevertedBefore(Refund refund) {
    return revertedBefore.contains(Nonce.of(refund));
  }

  /** Lists the last transaction with each unused nonce. */
  List<Refund> latest() {
    return pending.values().stream().map(List::getLast).toList();
  }

  /**
   * Settles the transactions with a refund's nonce, which is used. Returns them in their order.
   *
   * @param receipts the receipts of the pending refunds that are in a block
   */
  List<Refund> settle(
      Refund last, Map<Refund, EscrowInput.Receipt> receipts, long height, Instant now) {
    var rivals = requireNonNull(pending.remove(Nonce.of(last)));
    revertedBefore.remove(Nonce.of(last));
    budgets.values().forEach(budget -> budget.release(Nonce.of(last)));
    // A node may lack a receipt although the nonce is used. Then any of them may have been mined.
    var isUnknown = rivals.stream().noneMatch(receipts::containsKey);
    var costliest = Collections.max(rivals, comparing(Refund::maxCost));
    var all = new ArrayList<Refund>();
    for (var refund : rivals) {
      var receipt = Optional.ofNullable(receipts.get(refund));
      var ifAbsent = isUnknown && refund.equals(costliest) ? refund.maxCost() : Wei.ZERO;
      var unpaid = receipt.map(it -> unpaidOf(refund, it)).orElse(ifAbsent);
      var hasReverted = receipt.filter(it -> !it.succeeded()).isPresent();
      all.add(refund.with(new Settled(now, height, unpaid, hasReverted)));
    }
    all.forEach(this::add);
    return all;
  }

  private static Wei unpaidOf(Refund refund, EscrowInput.Receipt receipt) {
    var cost = receipt.gasFee().plus(refund.prices().l1Fee());
    var paid = receipt.succeeded() ? refund.fee().min(cost) : Wei.ZERO;
    return new Wei(cost.amount().subtract(paid.amount()));
  }

  /** Makes the refunds pending again that a reorg after a block may have removed. Returns them. */
  List<Refund> rewind(long height, Instant now) {
    var kept = new ArrayList<>(pending());
    var reopened = new ArrayList<Refund>();
    for (var refund : settled) {
      if (((Settled) refund.state()).height() > height) {
        reopened.add(refund.with(new Pending(now)));
        if (((Settled) refund.state()).hasReverted()) {
          revertedBefore.add(Nonce.of(refund));
        }
      } else {
        kept.add(refund);
      }
    }
    Stream.of(budgets, pending, reverts).forEach(Map::clear);
    settled.clear();
    reopened.forEach(this::add);
    kept.forEach(this::add);
    return reopened;
  }

  /** Returns how many of a user's refunds have reverted in the last hour. */
  int revertsOf(Address user, Instant now) {
    var since = now.minus(Budget.PERIOD);
    while (!settled.isEmpty() && !((Settled) settled.getFirst().state()).at().isAfter(since)) {
      countRevert(settled.removeFirst(), -1);
    }
    return reverts.getOrDefault(user, 0);
  }

  /** Says whether a refund fits its budget, in place of the earlier ones with its nonce. */
  boolean fits(Refund refund, Instant now) {
    // A refund that pays for itself needs only some rest, so that no gas price rules it out.
    var cost = refund.pool() == Pool.SUBSIDY ? refund.maxCost() : Wei.of(1);
    var verdict =
        budgetOf(refund.pool()).check(Nonce.of(refund), refund.user().toString(), cost, now);
    // A reorg can put more than a user's share at risk, which only mining these refunds can end.
    var isRepeated = withNonceOf(refund).stream().anyMatch(it -> it.order().equals(refund.order()));
    return verdict == Budget.Verdict.FITS
        || (isRepeated && verdict == Budget.Verdict.SHARE_USED_UP);
  }

  private void countRevert(Refund refund, int change) {
    if (refund.state() instanceof Settled it && it.hasReverted()) {
      reverts.merge(refund.user(), change, Integer::sum);
      reverts.remove(refund.user(), 0);
    }
  }

  private Budget<Nonce> budgetOf(Pool pool) {
    return budgets.computeIfAbsent(pool, _ -> new Budget<>(limit));
  }
}
