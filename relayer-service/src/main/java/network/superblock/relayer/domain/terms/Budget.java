package network.superblock.relayer.domain.terms;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.transaction.Wei;

/**
 * Limits what the relayer spends in any hour without being paid for it. A transaction counts with
 * the most that it can cost until it is mined, and then with its real cost for an hour.
 *
 * @param <K> identifies a transaction, or several of which only one can be mined
 */
public final class Budget<K> {

  public static final Duration PERIOD = Duration.ofHours(1);

  /** Whether a transaction fits the budget. */
  public enum Verdict {
    FITS,
    USED_UP,
    /** The user has taken as much as is left, so one user gets only about half of the budget. */
    SHARE_USED_UP
  }

  private record Charge(String user, BigInteger wei) {}

  private record Spent(Charge charge, Instant at) {}

  private final Wei limit;
  private final Map<K, Charge> atRisk = new HashMap<>();

  /** The costs of the last hour, oldest first. */
  private final Deque<Spent> spent = new ArrayDeque<>();

  private final Map<String, BigInteger> shares = new HashMap<>();
  private BigInteger total = BigInteger.ZERO;

  public Budget(Wei limit) {
    this.limit = limit;
  }

  /** Says whether a user's transaction may put this much at risk, in place of what its key has. */
  public Verdict check(K key, String user, Wei cost, Instant now) {
    var since = now.minus(PERIOD);
    while (!spent.isEmpty() && !spent.getFirst().at().isAfter(since)) {
      add(spent.removeFirst().charge(), -1);
    }
    var replaced = atRisk.getOrDefault(key, new Charge(user, BigInteger.ZERO));
    var rest = limit.amount().subtract(total).add(replaced.wei());
    var own =
        shares
            .getOrDefault(user, BigInteger.ZERO)
            .subtract(replaced.user().equals(user) ? replaced.wei() : BigInteger.ZERO);
    if (cost.amount().compareTo(rest) > 0) {
      return Verdict.USED_UP;
    }
    return own.compareTo(rest) >= 0 ? Verdict.SHARE_USED_UP : Verdict.FITS;
  }

  /** Counts what a transaction may cost. Its key keeps the highest such amount. */
  public void risk(K key, String user, Wei cost) {
    var earlier = atRisk.getOrDefault(key, new Charge(user, BigInteger.ZERO));
    release(key);
    var charge = new Charge(user, cost.amount().max(earlier.wei()));
    atRisk.put(key, charge);
    add(charge, 1);
  }

  public void release(K key) {
    Optional.ofNullable(atRisk.remove(key)).ifPresent(charge -> add(charge, -1));
  }

  /** Counts what a transaction has cost. Calls come in the order of their times. */
  public void spend(String user, Wei cost, Instant at) {
    if (!cost.equals(Wei.ZERO)) {
      spent.addLast(new Spent(new Charge(user, cost.amount()), at));
      add(spent.getLast().charge(), 1);
    }
  }

  private void add(Charge charge, int sign) {
    var change = charge.wei().multiply(BigInteger.valueOf(sign));
    total = total.add(change);
    shares.merge(charge.user(), change, BigInteger::add);
    shares.remove(charge.user(), BigInteger.ZERO);
  }
}
