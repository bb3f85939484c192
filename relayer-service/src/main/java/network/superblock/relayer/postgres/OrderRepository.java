package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.Credit;
import org.springframework.data.annotation.Id;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Table;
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

  @Table("relayed_order")
  record OrderRow(
      @Id Hash32 id,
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

  /**
   * Holds a user's credit in gas.
   *
   * @param lastGasLimits those of the user's newest xT
   */
  record UserCredit(long gas, long lastGasLimits) {

    public static final UserCredit NONE = new UserCredit(0, 0);

    public boolean covers(long gasLimits) {
      return new Credit(gas).covers(gasLimits);
    }

    /** Guesses whether it covers the next order, whose gas only a simulation will show. */
    public boolean mayCoverNext() {
      return gas > 0 && covers(lastGasLimits);
    }
  }

  Mono<OrderRow> findById(Hash32 id);

  Flux<OrderRow> findTop1000ByStatusAndChangedAtBeforeOrderByChangedAt(
      Status status, Instant before);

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

  /**
   * Sums up a user's newest orders. Anybody can post a forged order in a user's name, so there is
   * no answer for a caller that has posted none of the committed ones.
   */
  @Query(
      """
      SELECT sum(credit)::bigint AS gas,
        (array_agg(gas_limits ORDER BY changed_at DESC))[1] AS last_gas_limits
      FROM (SELECT credit, gas_limits, changed_at, caller, status FROM relayed_order
        WHERE account = :account ORDER BY changed_at DESC LIMIT 100) AS newest
      HAVING bool_or(caller = :caller AND status = 'COMMITTED')
      """)
  Mono<UserCredit> creditOf(String caller, Address account);

  /** Stores an order's next xT. It yields false if the order has an xT that may still commit. */
  @Modifying
  @Query(
      """
      INSERT INTO relayed_order AS o VALUES
        (:id, :chain, :account, :nonce, :request, 'RELAYING', :sender, :xt, :signedXt, 0, :now, :now,
          :caller, :gasLimits, :stake, 0 - :stake)
      ON CONFLICT (id) DO UPDATE SET request = :request, status = 'RELAYING', sender = :sender,
        xt = :xt, signed_xt = :signedXt, changed_at = :now, caller = :caller,
        gas_limits = :gasLimits, stake = :stake, credit = o.credit - :stake,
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
      long gasLimits,
      long stake,
      Instant now);

  /** Records how an xT has ended, which frees its key. Only a commit returns its stake. */
  @Modifying
  @Query(
      """
      UPDATE relayed_order SET status = :status, aborts = aborts + :aborts, changed_at = :now,
        credit = credit + CASE WHEN :status = 'COMMITTED' THEN stake + :gasUsed ELSE 0 END
      WHERE id = :id AND xt = :xt AND status = 'RELAYING'
      """)
  Mono<Boolean> end(Hash32 id, XtId xt, Status status, int aborts, long gasUsed, Instant now);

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
