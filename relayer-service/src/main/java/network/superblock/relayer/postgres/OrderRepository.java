package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.annotation.Id;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores orders and their xTs. Each update is conditional on the expected status, so an old process
 * that overlaps with its successor can do no harm.
 */
public interface OrderRepository extends Repository<OrderRepository.OrderRow, Hash32> {

  /** An order's status in the relayer. Each retry with a new xT resets it to {@code RELAYING}. */
  enum Status {
    /** The order's xT is signed, and may be in the queue. */
    RELAYING,
    /** The order's xT has ended without a commit, and the relayer will retry. */
    WAITING,
    COMMITTED,
    REFUSED
  }

  @Table("relayed_order")
  record OrderRow(
      @Id Hash32 id,
      String caller,
      Address account,
      boolean namesUser,
      int aborts,
      String request,
      Status status,
      Address sender,
      XtId xt,
      String signedXt,
      Instant receivedAt,
      Instant changedAt) {}

  /** An in-flight xT, which occupies one of the relayer's keys. */
  record OpenXt(Hash32 id, String caller, Address sender, XtId xt, boolean sponsored) {}

  Mono<OrderRow> findById(Hash32 id);

  Flux<OrderRow> findTop1000ByStatusAndChangedAtBeforeOrderByChangedAt(
      Status status, Instant before);

  /** Returns the relayer's in-flight xTs, for both orders and sponsored transactions. */
  @Query(
      """
      SELECT id, caller, sender, xt, false AS sponsored FROM relayed_order WHERE status = 'RELAYING'
      UNION ALL SELECT hash, caller, sender, xt, true FROM sponsored_transaction WHERE status = 'RELAYING'
      """)
  Flux<OpenXt> openXts();

  /**
   * Finds up to three of a user's orders that share a Permit2 nonce. The order with the given id
   * sorts first, and rejected orders sort last. Ties go to the order with more aborted xTs.
   */
  @Query(
      """
      SELECT * FROM relayed_order WHERE chain = :chain AND account = :account AND nonce = :nonce
      ORDER BY id <> :id, status = 'REFUSED', aborts DESC LIMIT 3
      """)
  Flux<OrderRow> withNonce(ChainId chain, Address account, BigDecimal nonce, Hash32 id);

  /** Stores an order's next xT. Returns false if the order has an xT that may still commit. */
  @Modifying
  @Query(
      """
      INSERT INTO relayed_order AS o VALUES
        (:id, :chain, :account, :nonce, :request, 'RELAYING', :sender, :xt, :signedXt, 0, :now, :now,
          :caller, :namesUser)
      ON CONFLICT (id) DO UPDATE SET request = :request, status = 'RELAYING', sender = :sender,
        xt = :xt, signed_xt = :signedXt, changed_at = :now, caller = :caller,
        names_user = :namesUser,
        received_at = CASE o.status WHEN 'REFUSED' THEN :now ELSE o.received_at END
      WHERE o.status IN ('WAITING', 'REFUSED')
      """)
  Mono<Boolean> start(
      Hash32 id,
      String caller,
      ChainId chain,
      Address account,
      BigDecimal nonce,
      String request,
      Address sender,
      XtId xt,
      String signedXt,
      boolean namesUser,
      Instant now);

  /** Records how xTs ended, and returns those not already recorded as ended. */
  @Query(
      """
      UPDATE relayed_order SET status = :status, aborts = aborts + :aborts, changed_at = :now,
        caller = CASE WHEN :status = 'WAITING' THEN caller ELSE '' END
      WHERE status = 'RELAYING' AND xt = ANY (ARRAY(SELECT jsonb_array_elements_text(:xts)::bytea))
      RETURNING id, caller, sender, xt, false AS sponsored
      """)
  Flux<OpenXt> end(JsonRows xts, Status status, int aborts, Instant now);

  /** Marks an order that awaits a retry as rejected, or restarts its retry backoff. */
  @Modifying
  @Query(
      "UPDATE relayed_order SET status = :status, changed_at = :now,"
          + " caller = CASE WHEN :status = 'WAITING' THEN caller ELSE '' END"
          + " WHERE id = :id AND status = 'WAITING'")
  Mono<Boolean> afterWaiting(Hash32 id, Status status, Instant now);

  @Modifying
  @Query(
      "DELETE FROM relayed_order WHERE status IN ('COMMITTED', 'REFUSED') AND changed_at < :before")
  Mono<Long> prune(Instant before);
}
