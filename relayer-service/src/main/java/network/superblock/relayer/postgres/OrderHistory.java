package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.api.order.OrderReport;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the reports of orders, with work that does not depend on how many are stored. */
public interface OrderHistory extends Repository<OnchainOrderRow, Hash32> {

  /** An order's own row learns of a commit after its relay's, so the relay decides. */
  String ONCHAIN =
      """
      SELECT o.id, 'ONCHAIN' AS kind, o.chain, o.account, coalesce(o.found_at, o.fill_deadline) AS at,
        CASE WHEN r.status = 'COMMITTED' THEN 'FILLED' WHEN stage IN ('FILLED', 'REFUNDED') THEN stage ELSE 'OPEN' END
          AS status,
        CASE WHEN r.status = 'COMMITTED' OR (r.status = 'RELAYING' AND stage NOT IN ('FILLED', 'REFUNDED')) THEN r.xt END
          AS xt,
        o.reason, o.revert_data, coalesce(o.summary, nullif(substring(o.event FOR 512), '')) AS summary,
        o.fill_deadline, o.opening_tx, o.closing_tx, o.refunded, o.refund_fee_paid, o.refund_problem
      FROM onchain_order o LEFT JOIN LATERAL (SELECT status, xt FROM relay WHERE id = o.id OFFSET 0) r ON true
      """;

  /**
   * An order of either kind. The columns from {@code fillDeadline} on belong to on-chain orders.
   */
  record Entry(
      Hash32 id,
      OrderReport.OrderKind kind,
      ChainId chain,
      Address account,
      Instant at,
      OrderReport.OrderStage status,
      @Nullable XtId xt,
      @Nullable String reason,
      @Nullable Bytes revertData,
      @Nullable Bytes summary,
      @Nullable Instant fillDeadline,
      @Nullable Hash32 openingTx,
      @Nullable Hash32 closingTx,
      @Nullable BigDecimal refunded,
      @Nullable BigDecimal refundFeePaid,
      @Nullable String refundProblem) {}

  @Query(ONCHAIN + "WHERE o.id = :id")
  Mono<Entry> onchain(Hash32 id);

  /** Lists a user's orders that sort before a time and an ID, newest first. */
  @Query(
      "("
          + ONCHAIN
          + """
            WHERE o.account = :user AND (coalesce(o.found_at, o.fill_deadline), o.id) < (:before, :id)
            ORDER BY coalesce(o.found_at, o.fill_deadline) DESC, o.id DESC LIMIT :limit
          ) UNION ALL (
            SELECT id, 'SIGNED', chain, account, received_at,
              CASE status WHEN 'COMMITTED' THEN 'FILLED' WHEN 'ENDED' THEN 'DROPPED' ELSE 'OPEN' END,
              CASE WHEN status IN ('RELAYING', 'COMMITTED') THEN xt END, reason, revert_data, summary,
              NULL, NULL, NULL, NULL, NULL, NULL
            FROM relay WHERE account = :user AND kind = 'ORDER' AND give_up_at <> received_at
              AND (received_at, id) < (:before, :id)
            ORDER BY received_at DESC, id DESC LIMIT :limit
          ) ORDER BY at DESC, id DESC LIMIT :limit
          """)
  Flux<Entry> ofUser(Address user, Instant before, Hash32 id, int limit);
}
