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
 * The nonces and balances of an xT's senders, as reported by the sequencers. Rollups that did not
 * respond are absent. The values are not verified, because a false one affects only xTs on the
 * rollup that reported it.
 *
 * @param prices the gas prices of each rollup's latest block
 */
public record AccountStates(Map<ChainId, Prices> prices, Map<Account, State> states) {

  public static final AccountStates UNKNOWN = new AccountStates(Map.of(), Map.of());

  /**
   * The fees that a rollup charges for a leg's transactions.
   *
   * @param minTip the operator's minimum priority fee per gas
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

  /** Merges the nonces, balances and gas prices from several sequencers. Later entries win. */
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

  /** Returns a rollup's gas prices; all zero if its sequencer did not respond. */
  public Prices pricesOf(ChainId chain) {
    return prices.getOrDefault(chain, new Prices(Wei.ZERO));
  }

  /** Returns a copy in which the function has been applied to each rollup's gas prices. */
  public AccountStates withPrices(UnaryOperator<Prices> change) {
    var changed = new HashMap<>(prices);
    changed.replaceAll((_, old) -> change.apply(old));
    return new AccountStates(changed, states);
  }
}
