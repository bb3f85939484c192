package network.superblock.relayer.domain.relay;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.terms.Budget;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Failure.Delayed;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.domain.terms.Terms;

/** The open relays, with the keys and the parts of the sponsor's budgets that they take. */
final class RelayLedger {

  /** The most sponsored transactions that are open at a time. */
  private static final int CAPACITY = 1_024;

  /** A caller's transactions must stay below the free capacity divided by this. */
  private static final int SHARES = 16;

  final OpenRelays open = new OpenRelays();
  private final Map<ChainId, Budget<Hash32>> budgets = new HashMap<>();
  private final Terms terms;
  private final KeyPool keys;

  RelayLedger(Terms terms, KeyPool keys) {
    this.terms = terms;
    this.keys = keys;
  }

  /** Takes over a relay's version from a given time. */
  void put(Relay relay, Instant changedAt) {
    var before = open.find(relay.id());
    before.ifPresent(it -> it.cost().keySet().forEach(chain -> budgetOf(chain).release(it.id())));
    if (relay.state() instanceof Relay.InFlight it) {
      keys.keep(it.xt().sender(), relay.borrower(), relay.cost().keySet());
    } else if (before.map(Relay::state).orElse(relay.state()) instanceof Relay.InFlight it) {
      keys.useLast(it.xt().sender());
    }
    open.put(relay);
    if (relay.isSponsored() && relay.isOpen()) {
      relay.cost().forEach((chain, wei) -> budgetOf(chain).risk(relay.id(), relay.caller(), wei));
    } else if (relay.isSponsored()) {
      relay.cost().forEach((chain, wei) -> budgetOf(chain).spend(relay.caller(), wei, changedAt));
    }
  }

  /** Rejects a new transaction if its caller has too many open ones. */
  Optional<Failure> refusalForCapacity(String caller, Purpose purpose) {
    var sponsored = open.all().stream().filter(Relay::isSponsored).toList();
    var own = sponsored.stream().filter(it -> it.caller().equals(caller)).count();
    // A transaction behind a nonce gap may never execute, and so costs a spammer nothing.
    var free = (purpose == Purpose.HOLD ? CAPACITY / 2 : CAPACITY) - sponsored.size();
    return SHARES * own < free
        ? Optional.empty()
        : Optional.of(
            new Delayed(Delay.OVERLOADED, "The relayer holds too many of your transactions"));
  }

  /** Rejects a sponsored xT that may cost more than a rollup's budget has left for its caller. */
  Optional<Failure> refusalForBudget(Relay relay, OrderCost cost, Instant now) {
    return cost.maxByChain().entrySet().stream()
        .map(it -> budgetOf(it.getKey()).check(relay.id(), relay.caller(), it.getValue(), now))
        .filter(verdict -> verdict != Budget.Verdict.FITS)
        .findFirst()
        .map(verdict ->
            new Delayed(
                Delay.OVERLOADED,
                (verdict == Budget.Verdict.USED_UP ? "The" : "Your share of the")
                    + " sponsor's budget for this hour is used up. Try later, or use an order or the SDK"));
  }

  private Budget<Hash32> budgetOf(ChainId chain) {
    return budgets.computeIfAbsent(chain, _ -> new Budget<>(terms.sponsorBudget()));
  }
}
