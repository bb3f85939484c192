package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.escrow.EscrowLifecycle;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Abandoned;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Deposit;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Filled;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Filling;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Refunded;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Refunding;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Scheduled;
import network.superblock.relayer.domain.escrow.EscrowedOrder.State;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/** The columns of the table {@code onchain_order} that hold an {@link EscrowedOrder}. */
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
    long openedIn,
    Stage stage,
    @Nullable Instant dueAt,
    int attempts,
    @Nullable Long refundedBy,
    @Nullable String reason,
    @Nullable Bytes revertData,
    @Nullable String refundProblem) {

  static final String COLUMNS =
      """
       id, chain, contract, account, fill_deadline, token, refund_fee, own, opened_in, stage, due_at, attempts,
       refunded_by, reason, revert_data, refund_problem
      """;

  /** The name of an order's state. */
  public enum Stage {
    FILLING,
    REFUNDING,
    FILLED,
    REFUNDED,
    ABANDONED;

    public static Stage of(State state) {
      return switch (state) {
        case Filling _ -> FILLING;
        case Refunding _ -> REFUNDING;
        case Filled _ -> FILLED;
        case Refunded _ -> REFUNDED;
        case Abandoned _ -> ABANDONED;
      };
    }
  }

  static OnchainOrderRow of(EscrowedOrder order) {
    var deposit = order.deposit();
    var state = order.state();
    return new OnchainOrderRow(
        deposit.id(),
        deposit.chain(),
        deposit.contract(),
        deposit.user(),
        deposit.fillDeadline(),
        deposit.token(),
        new BigDecimal(deposit.refundFee()),
        deposit.isOwn(),
        deposit.openedIn(),
        Stage.of(state),
        state instanceof Scheduled it ? it.dueAt() : null,
        switch (state) {
          case Filling it -> it.attempts();
          case Refunding it -> it.reverts();
          case Filled _, Refunded _, Abandoned _ -> 0;
        },
        state instanceof Refunded(var height) ? height : null,
        SetbackColumns.text(order.setback().detail()),
        SetbackColumns.revertData(order.setback()),
        SetbackColumns.text(order.refundProblem()));
  }

  public EscrowedOrder toOrder() {
    var state =
        switch (stage) {
          case FILLING -> new Filling(requireNonNull(dueAt), attempts);
          case REFUNDING -> new Refunding(requireNonNull(dueAt), attempts);
          case FILLED -> new Filled();
          // In format 1.1, an order that is due again after a reorg keeps its stage.
          case REFUNDED ->
              dueAt == null
                  ? new Refunded(requireNonNullElse(refundedBy, 0L))
                  : new Refunding(dueAt, 0);
          // Format 1.1 does not know what has become of an abandoned order, so it gets a last look.
          case ABANDONED ->
              refundProblem == null
                  ? new Refunding(fillDeadline, EscrowLifecycle.MAX_REVERTS)
                  : new Abandoned();
        };
    var deposit =
        new Deposit(
            id,
            chain,
            contract,
            account,
            fillDeadline,
            token,
            refundFee.toBigInteger(),
            own,
            openedIn);
    return new EscrowedOrder(
        deposit,
        state,
        SetbackColumns.toSetback(reason, revertData),
        requireNonNullElse(refundProblem, ""));
  }
}
