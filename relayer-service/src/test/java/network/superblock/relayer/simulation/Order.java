package network.superblock.relayer.simulation;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.EscrowedOrder;

/** An on-chain order, and what has really happened to it. */
final class Order {

  /** How an order's user behaves. */
  enum Kind {
    /** The order fails in its first simulations, and can then be filled. */
    HONEST,
    /** The order always misses its minimum, and its refund pays for itself. */
    SLIPPING,
    /**
     * Like a slipping one, but its refund may need the most gas, and pays for that at any price.
     */
    COSTLY,
    /** One of a user's many orders, which pay one wei or take seconds to fail. */
    FLOODING,
    /** The user accepts a refund in an estimate, and burns all its gas in a block. */
    BURNING,
    /** The user refuses ether. */
    REFUSING,
    /** The order names another relayer, which may fill it. */
    FOREIGN
  }

  final Hash32 id;
  final Kind kind;
  final Address user;
  final Instant deadline;
  final BigInteger fee;
  final BigInteger refundFee;
  final boolean isOwn;
  int failuresLeft;
  Escrow escrow = Escrow.NONE;
  long openedIn = -1;
  long closedIn = -1;

  Order(
      Hash32 id,
      Kind kind,
      Address user,
      Instant deadline,
      long fee,
      long refundFee,
      boolean isOwn) {
    this.id = id;
    this.kind = kind;
    this.user = user;
    this.deadline = deadline;
    this.fee = BigInteger.valueOf(fee);
    this.refundFee = BigInteger.valueOf(refundFee);
    this.isOwn = isOwn;
  }

  EscrowedOrder.Deposit deposit() {
    return new EscrowedOrder.Deposit(
        id, Rollup.CHAIN, Address.ZERO, user, deadline, Address.ZERO, refundFee, isOwn, openedIn);
  }

  @Override
  public String toString() {
    return "the %s order %s, which is %s".formatted(kind, new BigInteger(id.toArray()), escrow);
  }
}
