package network.superblock.relayer.domain.escrow;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;

/** A rollup's news about on-chain orders. */
public sealed interface EscrowInput {

  /** New blocks have opened and closed orders, in this order. */
  record BlocksRead(List<Opened> opened, List<Closed> closed) implements EscrowInput {}

  /**
   * An {@code Open} event.
   *
   * @param defect why no relayer could fill the order, if that is so
   * @param hasRun whether the relayer has seen the order filled before, as it has after a reorg
   */
  record Opened(
      EscrowedOrder.Deposit deposit,
      Hash32 transaction,
      Bytes event,
      Optional<String> defect,
      boolean hasRun) {}

  /** An order has left its escrow, whoever has sent the transaction. */
  record Closed(Hash32 id, EscrowEvent.Observed status) {}

  /**
   * The blocks after this one may have been replaced.
   *
   * @param refundedLater the stored orders that may have been refunded in them
   */
  record Rewound(long height, List<EscrowedOrder> refundedLater) implements EscrowInput {}

  /**
   * The rollup's state for a round of refunds.
   *
   * @param height the latest block after all reads
   * @param time the timestamp of the latest block before all reads
   * @param minedNonce the refund key's next nonce at the latest block
   * @param hasPending whether the mempool has a transaction with that nonce
   * @param receipts the receipts of the pending refunds that are in a block
   */
  record Inspected(
      long height,
      Instant time,
      RefundCost prices,
      long minedNonce,
      boolean hasPending,
      Map<Refund, Receipt> receipts,
      Map<Hash32, Inspection> orders)
      implements EscrowInput {}

  record Receipt(boolean succeeded, Wei gasFee) {}

  /**
   * One order's state.
   *
   * @param gas the estimate for its refund; empty if that would fail
   * @param hasCode whether its user is a contract, or delegates to one
   */
  record Inspection(EscrowEvent.Escrow escrow, OptionalLong gas, boolean hasCode) {}

  /** The rollup has not responded to an inspection. */
  record NotInspected() implements EscrowInput {}

  /** The mempool has not taken an order's refund. */
  record NotSent(Hash32 order, String cause) implements EscrowInput {}
}
