package network.superblock.relayer.domain.keys;

import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Terms;

/**
 * Reserves each of the relayer's signing keys for one xT at a time. A unique index in Postgres
 * enforces the same rule.
 */
public final class KeyPool {

  /** A client gets no more relayer keys once it holds this multiple of the number of free keys. */
  private static final int IN_ALL_GROUPS = 3;

  /**
   * A pool with at least this many keys never lends the refund key to an xT. An xT holds its key
   * until the queue reports its end, and refunds must go on while the queue is down.
   */
  private static final int KEYS_TO_RESERVE_ONE = 4;

  /** A caller, which has separate quotas of keys for orders and for sponsored transactions. */
  public record Borrower(String caller, boolean isSponsored) {}

  /**
   * The client for which a key is reserved.
   *
   * @param group the rollups that the client's request is known to use
   */
  private record Holder(Borrower borrower, Set<ChainId> group) {}

  /** The keys, least recently used first, so that a key's previous xT has time to be mined. */
  private final SequencedSet<Address> keys;

  private final Terms terms;
  private final Map<Address, Holder> busy = new HashMap<>();

  /** The rollups on which the refund key has transactions under way. */
  private final Set<ChainId> refunding = new HashSet<>();

  private KeyBalances balances;

  public KeyPool(Terms terms, KeyBalances balances) {
    this.terms = terms;
    this.balances = balances;
    this.keys = new LinkedHashSet<>(balances.keys());
  }

  public KeyBalances balances() {
    return balances;
  }

  public void update(KeyBalances read) {
    balances = read;
  }

  /**
   * Reserves a free key. Returns empty if none is free, or if the borrower holds its quota of keys.
   *
   * @param needs the minimum balance that the key must have on each rollup
   */
  public Optional<Address> take(Borrower borrower, Map<ChainId, Wei> needs) {
    var holder = holder(borrower, needs.keySet());
    var free = free(needs);
    if (!hasShare(holder, free.size())) {
      return Optional.empty();
    }
    var key = Collections.min(free, comparingInt(it -> balances.shortageOf(it, terms.maxCost())));
    busy.put(key, holder);
    return Optional.of(key);
  }

  /**
   * Returns whether a request may keep its key. Quotas apply per set of rollups, so they are
   * checked again once a simulation has found all the request's rollups.
   */
  public boolean confirm(Address key, Map<ChainId, Wei> needs) {
    var others = free(needs).size();
    var before = requireNonNull(busy.remove(key));
    var holder = holder(before.borrower(), needs.keySet());
    var mayKeep = hasOneGroup() || hasShare(holder, others + 1);
    busy.put(key, mayKeep ? holder : before);
    return mayKeep;
  }

  /**
   * Returns whether a client is within its quota of keys. The quota shrinks with the number of free
   * keys, so that neither a few clients nor a failing rollup can occupy all keys.
   */
  private boolean hasShare(Holder holder, int free) {
    var all = busy.values();
    var inAll = all.stream().filter(it -> it.borrower().equals(holder.borrower())).count();
    var neighbours =
        all.stream()
            .filter(it -> !hasOneGroup() && it.group().equals(holder.group()) && !it.equals(holder))
            .distinct()
            .count();
    // Sponsored transactions pay the relayer no fee, so all of them together may occupy only as
    // many keys as a single caller. One caller gets half of what that leaves them.
    var sponsored = all.stream().filter(it -> it.borrower().isSponsored()).count();
    return (!holder.borrower().isSponsored() || 2 * inAll < free - sponsored)
        && Collections.frequency(all, holder) + neighbours < free
        && inAll < (long) IN_ALL_GROUPS * free;
  }

  /** Returns whether all xTs use the same rollups, and so need no separate quotas. */
  private boolean hasOneGroup() {
    return terms.chains().size() <= 2;
  }

  private Holder holder(Borrower borrower, Set<ChainId> chains) {
    return new Holder(borrower, hasOneGroup() ? Set.of() : Set.copyOf(chains));
  }

  private List<Address> free(Map<ChainId, Wei> needs) {
    var isReserved = keys.size() >= KEYS_TO_RESERVE_ONE || !refunding.isEmpty();
    return keys.stream()
        .filter(key -> !(isReserved && key.equals(refundKey())))
        .filter(key -> !busy.containsKey(key) && balances.canPay(key, needs))
        .toList();
  }

  /** Returns the key that sends the refunds of on-chain orders. */
  public Address refundKey() {
    return balances.keys().getLast();
  }

  /**
   * Reserves the refund key for a rollup's refunds, until {@link #endRefunds}. Returns false while
   * an xT has that key, whose nonces they would take.
   */
  public boolean takeForRefunds(ChainId chain) {
    var isFree = !busy.containsKey(refundKey());
    if (isFree) {
      refunding.add(chain);
    }
    return isFree;
  }

  public void endRefunds(ChainId chain) {
    refunding.remove(chain);
  }

  /** Reserves the key of a stored xT, regardless of any quota. */
  public void keep(Address key, Borrower borrower, Set<ChainId> chains) {
    busy.put(key, holder(borrower, chains));
  }

  /** Frees a key that has not been used. */
  public void giveBack(Address key) {
    busy.remove(key);
  }

  /** Frees a key, and moves it to the end of the order in which keys are used. */
  public void useLast(Address key) {
    busy.remove(key);
    if (keys.contains(key)) {
      keys.addLast(key);
    }
  }
}
