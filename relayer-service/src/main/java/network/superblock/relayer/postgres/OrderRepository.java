package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The orders and their xTs. Each change names the state that it expects, so an old process that
 * still runs beside its successor can do no harm.
 */
public interface OrderRepository extends Repository<OrderRepository.OrderRow, Hash32> {

  /** An order returns from {@code WAITING} to {@code RELAYING} with each new xT. */
  enum Status {
    /** Its xT is signed, and may be in the queue. */
    RELAYING,
    /** Its xT has ended without a commit, and the relayer will try again. */
    WAITING,
    COMMITTED,
    REFUSED
  }

  record OrderRow(
      Hash32 id,
      String caller,
      String request,
      Status status,
      Address sender,
      XtId xt,
      String signedXt,
      Instant receivedAt,
      Instant changedAt) {}

  record Sender(Address sender) {}

  /**
   * Counts a user's other open orders, the recent aborts, and the other orders with a nonce.
   *
   * @param callerAborts the aborts less the commits among the caller's last 200 recent orders
   */
  record UserHistory(long open, long aborts, long sameNonce, long callerAborts) {}

  @Query("SELECT * FROM relayed_order WHERE id = :id")
  Mono<OrderRow> find(Hash32 id);

  @Query(
      """
      SELECT * FROM relayed_order WHERE status = :status AND changed_at < :before
      ORDER BY changed_at LIMIT 1000
      """)
  Flux<OrderRow> inStatus(Status status, Instant before);

  @Query("SELECT sender FROM relayed_order WHERE status = 'RELAYING'")
  Flux<Sender> busySenders();

  @Query(
      """
      SELECT count(*) FILTER (WHERE status IN ('RELAYING', 'WAITING') AND id <> :id) AS open,
        coalesce(sum(aborts), 0) AS aborts,
        (SELECT count(*) FROM relayed_order WHERE chain = :chain AND account = :account
          AND nonce = :nonce AND status <> 'REFUSED' AND id <> :id) AS same_nonce,
        (SELECT coalesce(sum(aborts), 0) - count(*) FILTER (WHERE status = 'COMMITTED')
          FROM (SELECT aborts, status FROM relayed_order WHERE caller = :caller
            AND changed_at > :since ORDER BY changed_at DESC LIMIT 200) AS newest) AS caller_aborts
      FROM relayed_order WHERE account = :account AND changed_at > :since
      """)
  Mono<UserHistory> historyOf(
      String caller, Address account, ChainId chain, BigDecimal nonce, Hash32 id, Instant since);

  /** Stores an order's next xT. It yields false if the order has an xT that may still commit. */
  @Modifying
  @Query(
      """
      INSERT INTO relayed_order AS o VALUES
        (:id, :chain, :account, :nonce, :request, 'RELAYING', :sender, :xt, :signedXt, 0, :now, :now,
          :caller)
      ON CONFLICT (id) DO UPDATE SET request = :request, status = 'RELAYING', sender = :sender,
        xt = :xt, signed_xt = :signedXt, changed_at = :now, caller = :caller,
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
      Instant now);

  /** Records how an xT has ended, which frees its key. */
  @Modifying
  @Query(
      """
      UPDATE relayed_order SET status = :status, aborts = aborts + :aborts, changed_at = :now
      WHERE id = :id AND xt = :xt AND status = 'RELAYING'
      """)
  Mono<Boolean> end(Hash32 id, XtId xt, Status status, int aborts, Instant now);

  /** Gives a waiting order up, or lets it wait anew. */
  @Modifying
  @Query(
      "UPDATE relayed_order SET status = :status, changed_at = :now"
          + " WHERE id = :id AND status = 'WAITING'")
  Mono<Boolean> afterWaiting(Hash32 id, Status status, Instant now);

  @Modifying
  @Query(
      "DELETE FROM relayed_order WHERE status IN ('COMMITTED', 'REFUSED') AND changed_at < :before")
  Mono<Long> prune(Instant before);
}
