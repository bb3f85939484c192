package network.superblock.api.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;

/**
 * An order in its user's history.
 *
 * @param orderId the ID of an on-chain order, or the relayer's hash of a signed one
 * @param kind how its user has authorized it
 * @param chainId the rollup on which it begins
 * @param user the account whose tokens it spends
 * @param receivedAt when the relayer received or found it
 * @param status how far it has come
 * @param deadline the last block timestamp at which it can run, in Unix seconds; a signed order
 *     hides it with {@code amounts}
 * @param amounts what it pays and must receive. A signed order hides them until it has run or
 *     expired, and an order that an earlier release has stored may lack them
 * @param openingTransaction the transaction that has opened an on-chain order
 * @param xtId the relayer's xT that is under way or has filled the order; absent if there is none
 * @param fillTransaction the transaction with which somebody else has filled an on-chain order
 * @param refund the refund of an on-chain order, once the relayer has read its block
 * @param reason the last cause for which it was not filled; absent if it is filled, or hides its
 *     amounts
 * @param revertData what a contract has reverted with then; absent if there is nothing
 * @param refundProblem why the relayer cannot refund an on-chain order whose deadline has passed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderReport(
    Hash32 orderId,
    OrderKind kind,
    ChainId chainId,
    Address user,
    Instant receivedAt,
    OrderStage status,
    @Nullable Long deadline,
    @Nullable OrderAmounts amounts,
    @Nullable Hash32 openingTransaction,
    @Nullable XtId xtId,
    @Nullable Hash32 fillTransaction,
    @Nullable OrderRefund refund,
    @Nullable String reason,
    @Nullable Bytes revertData,
    @Nullable String refundProblem) {

  /** How a user authorizes an order. */
  public enum OrderKind {
    /** With a Permit2 signature. */
    SIGNED,
    /** With a transaction that puts the input in escrow. */
    ONCHAIN
  }

  /** How far an order of either kind has come. */
  public enum OrderStage {
    /** The relayer tries to run the signed order, or the on-chain order's input is in escrow. */
    OPEN,
    /** An xT that executes the order has committed. */
    FILLED,
    /** The on-chain order's deadline has passed, and its input has left the escrow. */
    REFUNDED,
    /** The relayer has given up the signed order. Whoever has its signature can still run it. */
    DROPPED
  }

  /**
   * An order's input, fees and minimum. Amounts are in their tokens' smallest units, and the zero
   * address stands for ether.
   *
   * @param token the input
   * @param amount how much of it the order takes, including a fee in that token
   * @param feeToken the token of the fee
   * @param fee what the relayer gets if the order is filled
   * @param refundFee the part of the input that pays for a refund; zero for a signed order
   * @param app the contract that the order calls
   * @param receiver the account whose balance must grow
   * @param receiveChainId the rollup on which it must grow; absent if the order names no valid one
   * @param receiveToken the token that the receiver must get
   * @param receiveAtLeast how much it must get; zero if the order has no minimum
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record OrderAmounts(
      Address token,
      BigInteger amount,
      Address feeToken,
      BigInteger fee,
      BigInteger refundFee,
      Address app,
      Address receiver,
      @Nullable ChainId receiveChainId,
      Address receiveToken,
      BigInteger receiveAtLeast) {}

  /**
   * The refund of an on-chain order, in the smallest unit of its input.
   *
   * @param transactionHash the transaction that has refunded it
   * @param amount what the user has got back
   * @param fee what the sender of that transaction has kept
   */
  public record OrderRefund(Hash32 transactionHash, BigInteger amount, BigInteger fee) {}
}
