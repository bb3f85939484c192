package network.superblock.relayer.domain.escrow;

import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;

/**
 * A transaction that refunds an order. It is stored before it is sent.
 *
 * @param number tells the transactions with one nonce apart, from 0
 * @param fee what the order's refund fee is worth to the relayer
 */
public record Refund(
    ChainId chain,
    Address sender,
    long nonce,
    int number,
    Hash32 order,
    Address contract,
    Address user,
    long gas,
    RefundCost prices,
    Wei fee,
    Pool pool,
    State state) {

  /**
   * The budgets for refunds. They are separate, so that a cheap attack on one spares the others.
   */
  public enum Pool {
    /** The fee does not cover the gas. */
    SUBSIDY,
    /** The fee covers the gas, but the user's code can make the refund revert and burn it all. */
    CONTRACTS,
    /** The fee covers the gas, and the refund reverts only if it loses a race. */
    ACCOUNTS
  }

  /** Whether the transaction may still cost something. */
  public sealed interface State {}

  /** The transaction's nonce is unused. */
  public record Pending(Instant sentAt) implements State {}

  /**
   * The transaction's nonce is used, by itself or by another.
   *
   * @param height a block by which that has happened
   * @param unpaid the part of its cost that no fee has paid for
   */
  public record Settled(Instant at, long height, Wei unpaid, boolean hasReverted)
      implements State {}

  public Wei maxCost() {
    return prices.max(gas);
  }

  Refund with(State next) {
    return new Refund(
        chain, sender, nonce, number, order, contract, user, gas, prices, fee, pool, next);
  }
}
