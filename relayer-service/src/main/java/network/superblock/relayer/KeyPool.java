package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.Relay;
import org.springframework.stereotype.Component;

/**
 * Reserves each of the relayer's signing keys for one xT at a time. The pool is in memory, and a
 * unique index in Postgres enforces the same rule. Thread-safe.
 */
@Component
public final class KeyPool {

  /** A client gets no more relayer keys once it holds this multiple of the number of free keys. */
  private static final int IN_ALL_GROUPS = 3;

  /**
   * A pool with at least this many keys never lends the refund key to an xT. An xT holds its key
   * until the queue reports its end, and refunds must go on while the queue is down.
   */
  private static final int KEYS_TO_RESERVE_ONE = 4;

  /**
   * The HTTP client for which a relayer signing key is reserved. It has separate key quotas for
   * orders and for sponsored transactions.
   */
  record Borrower(Relay.Kind kind, String caller) {
    static Borrower of(Relay relay) {
      return new Borrower(relay.request().kind(), relay.caller());
    }
  }

  /**
   * The client for which a relayer signing key is reserved.
   *
   * @param group the rollups that the client's order is known to use
   */
  private record Holder(Borrower borrower, Set<ChainId> group) {}

  /**
   * The relayer's keys, least recently used first, so that a key's previous xT has time to be mined
   * before the key is reused.
   */
  private final SequencedMap<Address, SigningKey> keys = new LinkedHashMap<>();

  private final List<Address> addresses;
  private final KeyFunds funds;

  /**
   * True if the relayer serves at most two rollups. All xTs then use the same rollups, so signing
   * keys need no separate quota for each combination of rollups.
   */
  private final boolean hasOneGroup;

  /** The relayer's signing keys that are reserved by requests in progress. */
  private final Map<Address, Holder> lent = new HashMap<>();

  private final Map<Address, Holder> stored = new HashMap<>();

  /** The rollups on which the refund key has transactions under way. */
  private final Set<ChainId> refunding = new HashSet<>();

  KeyPool(RelayerProperties settings, KeyFunds funds) {
    this.funds = funds;
    this.hasOneGroup = settings.chains().size() <= 2;
    for (var key : settings.signingKeys()) {
      keys.put(key.address(), key);
    }
    this.addresses = List.copyOf(keys.keySet());
  }

  /** Lists the addresses of the relayer's signing keys, in their configured order. */
  public List<Address> addresses() {
    return addresses;
  }

  /**
   * Reserves a free relayer key, which the caller must release. Returns empty if no key is free, or
   * if the borrower already holds its quota of keys.
   *
   * @param needs the minimum balance that the key must have on each rollup
   */
  synchronized Optional<SigningKey> take(Borrower borrower, Map<ChainId, Wei> needs) {
    var holder = holder(borrower, needs.keySet());
    var free = free(needs);
    if (!hasShare(holder, free.size())) {
      return Optional.empty();
    }
    var key = Collections.min(free, Comparator.comparingInt(funds::shortageOf));
    lent.put(key, holder);
    return Optional.ofNullable(keys.get(key));
  }

  /**
   * Returns whether an order may keep its borrowed relayer key. Key quotas apply per set of
   * rollups, so they are checked again once a simulation has found all the order's rollups.
   */
  synchronized boolean confirm(Address key, Map<ChainId, Wei> needs) {
    var others = free(needs).size();
    var before = requireNonNull(lent.remove(key));
    var holder = holder(before.borrower(), needs.keySet());
    var mayKeep = hasOneGroup || hasShare(holder, others + 1);
    lent.put(key, mayKeep ? holder : before);
    return mayKeep;
  }

  /**
   * Returns whether an HTTP client is within its quota of the relayer's signing keys. The quota
   * shrinks with the number of free keys, so that neither a few clients nor a failing rollup can
   * occupy all keys.
   */
  private boolean hasShare(Holder holder, int free) {
    var all = busy().values();
    var inAll = all.stream().filter(it -> it.borrower().equals(holder.borrower())).count();
    var neighbours =
        all.stream()
            .filter(it -> !hasOneGroup && it.group().equals(holder.group()) && !it.equals(holder))
            .distinct()
            .count();
    // Sponsored transactions pay the relayer no fee, so all of them together may occupy only as
    // many keys as a single caller. One caller gets half of what that leaves them.
    var sponsored = all.stream().filter(it -> it.borrower().kind() == Relay.Kind.SPONSORED).count();
    return (holder.borrower().kind() == Relay.Kind.ORDER || 2 * inAll < free - sponsored)
        && Collections.frequency(all, holder) + neighbours < free
        && inAll < (long) IN_ALL_GROUPS * free;
  }

  private Holder holder(Borrower borrower, Set<ChainId> chains) {
    return new Holder(borrower, hasOneGroup ? Set.of() : Set.copyOf(chains));
  }

  private Map<Address, Holder> busy() {
    var busy = new HashMap<>(stored);
    busy.putAll(lent);
    return busy;
  }

  private List<Address> free(Map<ChainId, Wei> needs) {
    var busy = busy();
    var isReserved = keys.size() >= KEYS_TO_RESERVE_ONE || !refunding.isEmpty();
    return keys.keySet().stream()
        .filter(key -> !(isReserved && key.equals(refundAddress())))
        .filter(key -> !busy.containsKey(key) && funds.canPay(key, needs))
        .toList();
  }

  /** Returns the address of the key that sends the refunds of on-chain orders. */
  Address refundAddress() {
    return addresses.getLast();
  }

  /**
   * Reserves the refund key for a rollup's refunds, until {@link #endRefunds}. Returns empty while
   * an xT has that key, whose nonces they would take.
   */
  synchronized Optional<SigningKey> takeForRefunds(ChainId chain) {
    if (busy().containsKey(refundAddress())) {
      return Optional.empty();
    }
    refunding.add(chain);
    return find(refundAddress());
  }

  synchronized void endRefunds(ChainId chain) {
    refunding.remove(chain);
  }

  /** Reserves the key that signed a relay's xT, if that xT is in flight. */
  synchronized void keep(Relay relay) {
    if (relay.state() instanceof Relay.InFlight it) {
      stored.put(it.xt().sender(), holder(Borrower.of(relay), relay.cost().keySet()));
    }
  }

  /** Reserves the keys of these relays' xTs, and frees those of all other xTs. */
  synchronized void keepOnly(Collection<Relay> relays) {
    stored.clear();
    relays.forEach(this::keep);
  }

  /** Returns the relayer's signing key for an address, unless the operator has removed it. */
  synchronized Optional<SigningKey> find(Address address) {
    return Optional.ofNullable(keys.get(address));
  }

  synchronized void giveBack(SigningKey key) {
    lent.remove(key.address());
  }

  /** Frees a relayer signing key, and moves it to the end of the order in which keys are used. */
  synchronized void useLast(Address address) {
    stored.remove(address);

    var key = keys.get(address);
    if (key != null) {
      keys.putLast(address, key);
    }
  }
}
