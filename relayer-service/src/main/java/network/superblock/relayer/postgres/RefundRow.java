package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.escrow.Refund;
import network.superblock.relayer.domain.escrow.RefundCost;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.Table;

/** A row of the table {@code refund}. */
@Table("refund")
record RefundRow(
    ChainId chain,
    Address sender,
    long nonce,
    int number,
    Hash32 orderId,
    Address contract,
    Address account,
    long gas,
    BigDecimal baseFee,
    BigDecimal tip,
    BigDecimal l1Fee,
    BigDecimal fee,
    Refund.Pool pool,
    Instant changedAt,
    @Nullable Long settledIn,
    BigDecimal unpaid,
    boolean reverted) {

  static RefundRow of(Refund it) {
    var settled = it.state() instanceof Refund.Settled state ? state : null;
    return new RefundRow(
        it.chain(),
        it.sender(),
        it.nonce(),
        it.number(),
        it.order(),
        it.contract(),
        it.user(),
        it.gas(),
        decimal(it.prices().baseFee()),
        decimal(it.prices().tip()),
        decimal(it.prices().l1Fee()),
        decimal(it.fee()),
        it.pool(),
        settled == null ? ((Refund.Pending) it.state()).sentAt() : settled.at(),
        settled == null ? null : settled.height(),
        decimal(settled == null ? Wei.ZERO : settled.unpaid()),
        settled != null && settled.hasReverted());
  }

  Refund toRefund() {
    return new Refund(
        chain,
        sender,
        nonce,
        number,
        orderId,
        contract,
        account,
        gas,
        new RefundCost(wei(baseFee), wei(tip), wei(l1Fee)),
        wei(fee),
        pool,
        settledIn == null
            ? new Refund.Pending(changedAt)
            : new Refund.Settled(changedAt, settledIn, wei(unpaid), reverted));
  }

  private static BigDecimal decimal(Wei wei) {
    return new BigDecimal(wei.amount());
  }

  private static Wei wei(BigDecimal decimal) {
    return new Wei(decimal.toBigInteger());
  }
}
