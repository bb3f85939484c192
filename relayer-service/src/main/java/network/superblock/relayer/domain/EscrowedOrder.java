package network.superblock.relayer.domain;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * An order that its user has opened on chain, and what the relayer does about it next. Only {@link
 * EscrowLifecycle} changes it.
 */
public record EscrowedOrder(Terms terms, State state) {

  /**
   * The parts of an on-chain order that its refund needs.
   *
   * @param contract the version of {@code Orders} that holds the input
   * @param isOwn whether the order names this relayer
   */
  public record Terms(
      Hash32 id,
      ChainId chain,
      Address contract,
      Address user,
      Instant fillDeadline,
      Address token,
      BigInteger refundFee,
      boolean isOwn) {}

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

  /** The relayer has signed a refund, which may be in the mempool or in a block. */
  public record RefundSent(Instant dueAt, int reverts, Hash32 transaction) implements Scheduled {}

  /** An xT that fills the order has committed. No reorg changes that. */
  public record Filled() implements State {}

  /** The rollup has refunded the order. A reorg can undo that. */
  public record Refunded() implements State {}

  /** The relayer could not refund the order, which is left to its user. */
  public record Abandoned() implements State {}

  public Hash32 id() {
    return terms.id();
  }
}
