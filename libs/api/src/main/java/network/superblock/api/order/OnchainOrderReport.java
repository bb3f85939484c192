package network.superblock.api.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;

/**
 * The status of an order that its user has opened on chain.
 *
 * @param orderId the ID in the order's {@code Open} event
 * @param chainId the rollup that holds its input
 * @param user the account that has opened it
 * @param transactionHash the transaction that has opened it
 * @param fillDeadline the last block timestamp at which it can be filled, in Unix seconds
 * @param status whether it is filled or refunded yet
 * @param xtId the relayer's xT that is under way or has filled the order; absent if there is none
 * @param reason the last cause for which it was not filled, in one sentence; absent if no attempt
 *     has failed, or if the order is filled
 * @param revertData what a contract has reverted with in that attempt; absent if there is nothing
 * @param refundProblem why the relayer cannot refund it, although its deadline has passed. Its user
 *     can still call {@code refund}
 * @param fillTransaction the transaction with which somebody else has filled it
 * @param refund its refund, once the relayer has read that block
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OnchainOrderReport(
    Hash32 orderId,
    ChainId chainId,
    Address user,
    Hash32 transactionHash,
    long fillDeadline,
    OrderStatus status,
    @Nullable XtId xtId,
    @Nullable String reason,
    @Nullable Bytes revertData,
    @Nullable String refundProblem,
    @Nullable Hash32 fillTransaction,
    OrderReport.@Nullable OrderRefund refund) {

  /** An on-chain order is filled once or refunded once. */
  public enum OrderStatus {
    /** The order's input is in escrow. */
    OPEN,
    /** An xT that executes the order has committed. */
    FILLED,
    /** The deadline has passed, and the input has left the escrow. */
    REFUNDED
  }
}
