package network.superblock.protocol.queue;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
}
