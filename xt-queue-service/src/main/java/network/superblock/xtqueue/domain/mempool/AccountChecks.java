package network.superblock.xtqueue.domain.mempool;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;

/** Checks the transactions of an xT against the nonces, balances and fees of their rollups. */
public record AccountChecks(AccountStates accounts) {

  /** Returns whether the sequencers reported the nonce and balance of every sender in an xT. */
  public boolean covers(List<NonceUse> uses) {
    return uses.stream().allMatch(use -> accounts.states().containsKey(use.account()));
  }

  /** Returns the lowest effective tip per gas of an xT's transactions at current base fees. */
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
      var next = accounts.stateOf(use.account()).map(AccountStates.State::nonce).orElse(0L);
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
      var minTip = accounts.pricesOf(use.account().chain()).minTip();
      if (lowestTip(List.of(use)).compareTo(minTip.amount()) < 0) {
        return Objection.of(
            AdmissionRefusal.FEE_TOO_LOW,
            "Chain %s requires a tip of %s wei above its base fee of %s wei"
                .formatted(use.account().chain(), minTip, baseFee(use)));
      }
    }
    return shortfall(uses, _ -> BigInteger.ZERO);
  }

  /**
   * Checks that each sender in an xT can pay for its gas from its current balance, so that unfunded
   * keys cannot fill the queue. Transferred value is not counted, because the sender may receive
   * that ether during the xT.
   *
   * @param reserved the wei that an account's other xTs need for their gas
   */
  Optional<Objection> shortfall(List<NonceUse> uses, Function<Account, BigInteger> reserved) {
    var costs = new LinkedHashMap<Account, BigInteger>();
    uses.forEach(use -> costs.merge(use.account(), use.gasCost().amount(), BigInteger::add));
    for (var cost : costs.entrySet()) {
      var state = accounts.states().get(cost.getKey());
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

  private Wei baseFee(NonceUse use) {
    return accounts.pricesOf(use.account().chain()).baseFee();
  }
}
