package network.superblock.relayer.domain.escrow;

import network.superblock.relayer.domain.terms.Setback;

/** Something that happened to an {@link EscrowedOrder}. */
public sealed interface EscrowEvent {

  /** The status of an order in its contract. */
  enum Escrow {
    NONE,
    OPEN,
    FILLED,
    REFUNDED
  }

  /** The order had this status at a block. */
  record Observed(Escrow escrow, long height) implements EscrowEvent {}

  /** An xT of the relayer that fills the order has committed. */
  record Committed() implements EscrowEvent {}

  /** An attempt to fill the order has failed. */
  record NotFilled(Setback setback) implements EscrowEvent {}

  /** The attempt that was due found no capacity, and so does not count. */
  record Postponed(Setback setback) implements EscrowEvent {}

  /** The order gets no further attempt, because its time is up or its xTs keep aborting. */
  record GaveUp() implements EscrowEvent {}

  /** The relayer has sent a refund, or must wait for the rollup to reach the order's deadline. */
  record RefundPending() implements EscrowEvent {}

  /** The relayer cannot refund the order now, and never will if this is final. */
  record NotRefunded(String problem, boolean isFinal) implements EscrowEvent {}

  /** The relayer's refund has reverted in a block. */
  record RefundReverted() implements EscrowEvent {}

  /** A reorg may have removed the order's refund. */
  record Rewound() implements EscrowEvent {}
}
