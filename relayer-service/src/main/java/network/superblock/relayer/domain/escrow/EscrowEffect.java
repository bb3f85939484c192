package network.superblock.relayer.domain.escrow;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * An action of the service for on-chain orders. The service stores all changes of a step before it
 * runs any of the step's other effects.
 */
public sealed interface EscrowEffect {

  /** Stores an order that was found, in place of any with its ID. */
  record Insert(EscrowedOrder order, Hash32 transaction, Bytes event) implements EscrowEffect {}

  record Update(EscrowedOrder order) implements EscrowEffect {}

  /** Deletes an order that a reorg has removed, or for which the relayer has no capacity. */
  record Forget(Hash32 id) implements EscrowEffect {}

  record StoreRefund(Refund refund) implements EscrowEffect {}

  /** Reads the state for a round of refunds, and gives one {@link EscrowInput}. */
  record Inspect(
      ChainId chain, Address sender, List<Refund> pending, List<EscrowedOrder.Deposit> orders)
      implements EscrowEffect {}

  /** Signs refunds, and sends them to the mempool in their order. */
  record Send(List<Refund> refunds) implements EscrowEffect {}

  /** Counts what has become of an attempt to refund an order. */
  record CountRefund(ChainId chain, Hash32 order, RefundOutcome outcome) implements EscrowEffect {}

  /** The results of an attempt to refund an order. */
  enum RefundOutcome {
    SENT,
    REVERTED,
    WOULD_FAIL,
    FEE_TOO_LOW,
    OVER_BUDGET
  }
}
