package network.superblock.relayer.domain.escrow;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.terms.Setback;

/**
 * An order that its user has opened on chain, and what the relayer does about it next. Only {@link
 * EscrowLifecycle} changes it.
 *
 * @param setback why it is not filled
 * @param refundProblem why the relayer cannot refund it; empty if nothing is known
 */
public record EscrowedOrder(Deposit deposit, State state, Setback setback, String refundProblem) {

  /**
   * The parts of an on-chain order that its refund needs.
   *
   * @param contract the version of {@code Orders} that holds the input
   * @param isOwn whether the order names this relayer
   * @param openedIn the number of its opening block
   */
  public record Deposit(
      Hash32 id,
      ChainId chain,
      Address contract,
      Address user,
      Instant fillDeadline,
      Address token,
      BigInteger refundFee,
      boolean isOwn,
      long openedIn) {}

  /** The stage that an on-chain order has reached. */
  public sealed interface State {}

  /** A state in which the relayer looks at the order again. */
  public sealed interface Scheduled extends State {
    Instant dueAt();
  }

  /** The relayer tries to fill the order. */
  public record Filling(Instant dueAt, int attempts) implements Scheduled {}

  /** The order gets no further xT, and is due only after its deadline. */
  public record Refunding(Instant dueAt, int reverts) implements Scheduled {}

  /** An xT that fills the order has committed. No reorg changes that. */
  public record Filled() implements State {}

  /** The rollup has refunded the order by this block. A reorg can undo that. */
  public record Refunded(long height) implements State {}

  /** The order's input is in escrow, and the relayer has left it to others. */
  public record Abandoned() implements State {}

  public Hash32 id() {
    return deposit.id();
  }

  public Address user() {
    return deposit.user();
  }

  /** Returns whether the order's input is still in escrow. */
  public boolean isOpen() {
    return !(state instanceof Filled || state instanceof Refunded);
  }
}
