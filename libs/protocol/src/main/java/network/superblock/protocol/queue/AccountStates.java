package network.superblock.protocol.queue;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;

/**
 * The accounts of an xT, as their sequencers have just reported them. A sequencer that did not
 * answer is missing. A false answer harms only xTs that name its rollup.
 *
 * @param prices of each rollup's newest block
 */
public record AccountStates(Map<ChainId, Prices> prices, Map<Account, State> states) {

  public static final AccountStates UNKNOWN = new AccountStates(Map.of(), Map.of());

  /**
   * What a rollup asks of a leg's transactions.
   *
   * @param minTip its operator's lowest tip, for each gas
   */
  public record Prices(Wei baseFee, Wei minTip, L1Fees l1Fees) {
    public Prices(Wei baseFee) {
      this(baseFee, Wei.ZERO, L1Fees.NONE);
    }
  }

  /** The nonce of an account's next transaction, and its balance. */
  public record State(long nonce, Wei balance) {}

  public AccountStates {
    prices = Map.copyOf(prices);
    states = Map.copyOf(states);
  }

  /** Combines answers. A later one counts where two differ. */
  public static AccountStates of(Collection<AccountStates> parts) {
    var prices = new HashMap<ChainId, Prices>();
    var states = new HashMap<Account, State>();
    for (var part : parts) {
      prices.putAll(part.prices);
      states.putAll(part.states);
    }
    return new AccountStates(prices, states);
  }

  public Optional<State> stateOf(Account account) {
    return Optional.ofNullable(states.get(account));
  }

  /** Says whether every account of the transactions is known. */
  public boolean covers(List<NonceUse> uses) {
    return uses.stream().allMatch(use -> states.containsKey(use.account()));
  }

  /** Returns the lowest tip that any of the transactions would pay now, for each gas. */
  public BigInteger lowestTip(List<NonceUse> uses) {
    return uses.stream()
        .map(use -> use.tip().amount().min(use.feeCap().amount().subtract(baseFee(use).amount())))
        .min(Comparator.naturalOrder())
        .orElseThrow()
        .max(BigInteger.ZERO);
  }

  /** Checks an xT by itself: its nonces, its fee caps, and the balances that pay for its gas. */
  public Optional<Objection> objectionTo(List<NonceUse> uses) {
    var lastNonces = new HashMap<Account, Long>();
    for (var use : uses) {
      var last = lastNonces.put(use.account(), use.nonce());
      var next = stateOf(use.account()).map(State::nonce).orElse(0L);
      if (use.nonce() < next || (last != null && use.nonce() <= last)) {
        return Objection.of(
            AdmissionRefusal.NONCE_TOO_LOW,
            "Nonce %d of %s is used before this transaction would run"
                .formatted(use.nonce(), use.account().text()));
      }
      if (use.feeCap().compareTo(baseFee(use)) < 0) {
        return Objection.of(
            AdmissionRefusal.FEE_TOO_LOW,
            "The fee cap of %s wei is below the base fee of %s wei on chain %s"
                .formatted(use.feeCap(), baseFee(use), use.account().chain()));
      }
      var minTip = pricesOf(use.account().chain()).minTip();
      if (lowestTip(List.of(use)).compareTo(minTip.amount()) < 0) {
        return Objection.of(
            AdmissionRefusal.FEE_TOO_LOW,
            "Chain %s asks for a tip of %s wei above its base fee of %s wei"
                .formatted(use.account().chain(), minTip, baseFee(use)));
      }
    }
    return shortfall(uses, _ -> BigInteger.ZERO);
  }

  /**
   * Checks that each account can pay for its gas in the xT. A transaction's value is not counted,
   * because a message or an earlier transaction of the xT may bring it. The money for gas must be
   * there before, or else a key without funds could take a place in the queue.
   *
   * @param reserved the wei that an account's other xTs need for their gas
   */
  Optional<Objection> shortfall(List<NonceUse> uses, Function<Account, BigInteger> reserved) {
    var costs = new LinkedHashMap<Account, BigInteger>();
    uses.forEach(use -> costs.merge(use.account(), use.gasCost().amount(), BigInteger::add));
    for (var cost : costs.entrySet()) {
      var state = states.get(cost.getKey());
      var needed = cost.getValue().add(reserved.apply(cost.getKey()));
      if (state != null && state.balance().amount().compareTo(needed) < 0) {
        return Objection.of(
            AdmissionRefusal.INSUFFICIENT_FUNDS,
            "%s has %s wei, and the gas of its xTs may cost %s wei"
                .formatted(cost.getKey().text(), state.balance(), needed));
      }
    }
    return Optional.empty();
  }

  /** Returns a rollup's prices; all zero if it has not answered. */
  public Prices pricesOf(ChainId chain) {
    return prices.getOrDefault(chain, new Prices(Wei.ZERO));
  }

  /** Returns the same accounts, with a change to each rollup's prices. */
  public AccountStates withPrices(UnaryOperator<Prices> change) {
    var changed = new HashMap<>(prices);
    changed.replaceAll((_, old) -> change.apply(old));
    return new AccountStates(changed, states);
  }

  private Wei baseFee(NonceUse use) {
    return pricesOf(use.account().chain()).baseFee();
  }
}
