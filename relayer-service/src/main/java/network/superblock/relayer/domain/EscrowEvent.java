package network.superblock.relayer.domain;

import network.superblock.ethereum.Hash32;

/** Something that happened to an {@link EscrowedOrder}. */
public sealed interface EscrowEvent {

  /** The status of an order in its contract. */
  enum Escrow {
    NONE,
    OPEN,
    FILLED,
    REFUNDED
  }

  /** How far the relayer has got with the last xT for an order. */
  enum Fill {
    NONE,
    UNDER_WAY,
    COMMITTED;

    public static Fill of(Relay relay) {
      return switch (relay.state()) {
        case Relay.Committed _ -> COMMITTED;
        case Relay.Waiting _, Relay.InFlight _ -> UNDER_WAY;
        case Relay.Ended _ -> NONE;
      };
    }
  }

  /** The order was due, and the relayer has looked at its escrow and its last xT. */
  record Observed(Escrow escrow, Fill fill) implements EscrowEvent {}

  /** The attempt that was due found no free key, and so did not take place. */
  record Postponed() implements EscrowEvent {}

  /** The relayer has signed a refund. */
  record RefundSigned(Hash32 transaction) implements EscrowEvent {}

  /** The relayer's refund has reverted in a block. */
  record RefundReverted() implements EscrowEvent {}
}
