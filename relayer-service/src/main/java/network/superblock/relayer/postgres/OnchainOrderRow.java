package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.EscrowedOrder;
import network.superblock.relayer.domain.EscrowedOrder.Abandoned;
import network.superblock.relayer.domain.EscrowedOrder.Filled;
import network.superblock.relayer.domain.EscrowedOrder.Filling;
import network.superblock.relayer.domain.EscrowedOrder.RefundSent;
import network.superblock.relayer.domain.EscrowedOrder.Refunded;
import network.superblock.relayer.domain.EscrowedOrder.Refunding;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/**
 * A row of the table {@code onchain_order}: an {@link EscrowedOrder}, and its {@code Open} event.
 */
@Table("onchain_order")
public record OnchainOrderRow(
    @Id Hash32 id,
    ChainId chain,
    Address contract,
    Address account,
    Instant fillDeadline,
    Address token,
    BigDecimal refundFee,
    boolean own,
    Stage stage,
    @Nullable Instant dueAt,
    int attempts,
    @Nullable Hash32 refundTx,
    Hash32 openingTx,
    long openedIn,
    Bytes event,
    @Nullable String reason,
    @Nullable Bytes revertData) {

  /** The name of an order's state. */
  public enum Stage {
    FILLING,
    REFUNDING,
    FILLED,
    REFUNDED,
    ABANDONED
  }

  /**
   * Creates the row of an order that was just found.
   *
   * @param reason why the relayer will not fill the order
   */
  public static OnchainOrderRow of(
      EscrowedOrder order, Hash32 openingTx, long openedIn, Bytes event, @Nullable String reason) {
    return of(order, openingTx, openedIn, event, reason, null);
  }

  private static OnchainOrderRow of(
      EscrowedOrder order,
      Hash32 openingTx,
      long openedIn,
      Bytes event,
      @Nullable String reason,
      @Nullable Bytes revertData) {
    var terms = order.terms();
    var state = order.state();
    return new OnchainOrderRow(
        terms.id(),
        terms.chain(),
        terms.contract(),
        terms.user(),
        terms.fillDeadline(),
        terms.token(),
        new BigDecimal(terms.refundFee()),
        terms.isOwn(),
        switch (state) {
          case Filling _ -> Stage.FILLING;
          case Refunding _, RefundSent _ -> Stage.REFUNDING;
          case Filled _ -> Stage.FILLED;
          case Refunded _ -> Stage.REFUNDED;
          case Abandoned _ -> Stage.ABANDONED;
        },
        state instanceof EscrowedOrder.Scheduled it ? it.dueAt() : null,
        switch (state) {
          case Filling it -> it.attempts();
          case Refunding it -> it.reverts();
          case RefundSent it -> it.reverts();
          case Filled _, Refunded _, Abandoned _ -> 0;
        },
        state instanceof RefundSent it ? it.transaction() : null,
        openingTx,
        openedIn,
        state instanceof Filling ? event : Bytes.EMPTY,
        reason,
        revertData);
  }

  /** Returns this row with the order's next state. */
  public OnchainOrderRow with(EscrowedOrder next) {
    return of(next, openingTx, openedIn, event, reason, revertData);
  }

  /** Returns this row with the reason why an attempt has failed. */
  public OnchainOrderRow failing(String why, @Nullable Bytes data) {
    return of(toOrder(), openingTx, openedIn, event, why, data);
  }

  public EscrowedOrder toOrder() {
    var state =
        switch (stage) {
          case FILLING -> new Filling(requireNonNull(dueAt), attempts);
          case REFUNDING ->
              refundTx == null
                  ? new Refunding(requireNonNull(dueAt), attempts)
                  : new RefundSent(requireNonNull(dueAt), attempts, refundTx);
          case FILLED -> new Filled();
          case REFUNDED -> new Refunded();
          case ABANDONED -> new Abandoned();
        };
    var terms =
        new EscrowedOrder.Terms(
            id, chain, contract, account, fillDeadline, token, refundFee.toBigInteger(), own);
    return new EscrowedOrder(terms, state);
  }
}
