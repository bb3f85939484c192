package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lists xTs by any combination of filters, with work that does not depend on how many are stored.
 *
 * <p>Each filter has an index in the order of {@code seq}, and the search is a leapfrog join of
 * them: a step asks one index after the other for its newest xT at or below the previous one's. It
 * thus skips every range in which one filter has no match. Only filters that each match many xTs,
 * but rarely the same ones, need many steps, and then the search stops at {@link #MAX_STEPS}.
 */
interface SearchRepository extends Repository<XtRow, Long> {

  /** One filter takes at most two steps per match, so it always fills the largest page. */
  int MAX_STEPS = 2_000;

  /**
   * An xT that matches, or the one at which the search ran out of steps.
   *
   * @param stoppedAt the {@code before} with which to resume, if the search ran out of steps here
   */
  record Step(ReportRepository.ReportRow xt, boolean isMatch, @Nullable Long stoppedAt) {}

  /**
   * Searches from the newest xT down. The row comparisons leave Postgres only one index that has
   * the order, whatever its statistics say. {@code OFFSET 0} makes it run each lookup once. The xTs
   * of a hash or a slot are sorted once, and {@code width_bucket} is a binary search of them.
   *
   * @param signer matches the xTs that this account has signed
   * @param called also matches the committed xTs that call or pay this account, or execute its
   *     orders
   * @param hash matches an xT's id, its binding hash, or the hash of one of its transactions
   * @param slot matches the xTs whose last two-phase commit started in this slot
   */
  @Query(
      """
      WITH RECURSIVE named AS MATERIALIZED (
        SELECT array_agg(seq ORDER BY seq) AS seqs FROM (
          SELECT seq FROM xt WHERE id = :hash OR binding = :hash
          UNION ALL SELECT xt FROM xt_transaction WHERE hash = :hash
          UNION ALL SELECT seq FROM xt WHERE slot = :slot) n
      ), walk (below, found, is_match, steps, matches) AS (
        SELECT CAST(:before AS bigint), NULL::bigint, false, 0, 0
        UNION ALL
        SELECT CASE WHEN a.at = c.at THEN c.at ELSE c.at + 1 END, c.at, a.at = c.at,
          steps + 1, matches + (a.at = c.at)::int
        FROM walk, LATERAL (
          SELECT CASE
            WHEN :hash IS NOT NULL OR :slot IS NOT NULL THEN (SELECT seqs[width_bucket(below - 1, seqs)] FROM named)
            WHEN :signer IS NOT NULL THEN greatest(
              (SELECT xt FROM xt_signer WHERE signer = :signer AND xt < below ORDER BY xt DESC LIMIT 1),
              (SELECT xt FROM xt_account u WHERE account >= :called AND (account, xt) < (:called, below)
                AND (SELECT status FROM xt WHERE seq = u.xt) IN
      """
          + XtRow.COMMITTED
          + """
                    ORDER BY account DESC, xt DESC LIMIT 1))
                ELSE (SELECT max(seq) FROM xt WHERE seq < below) END AS at OFFSET 0
            ) a, LATERAL (
              SELECT CASE WHEN :chain IS NULL THEN a.at ELSE (
                SELECT xt FROM xt_chain WHERE chain = :chain AND xt <= a.at ORDER BY xt DESC LIMIT 1)
              END AS at OFFSET 0
            ) b, LATERAL (
              SELECT CASE WHEN :status IS NULL THEN b.at ELSE (
                SELECT seq FROM xt WHERE status >= :status AND (status, seq) <= (:status, b.at)
                ORDER BY status DESC, seq DESC LIMIT 1)
              END AS at WHERE b.at IS NOT NULL OFFSET 0
            ) c
            WHERE c.at >= :first AND matches < :limit AND steps <
          """
          + MAX_STEPS
          + ") SELECT report.*, is_match, CASE WHEN steps = "
          + MAX_STEPS
          + " THEN below END AS stopped_at FROM walk, LATERAL ("
          + ReportRepository.COLUMNS
          + "FROM xt WHERE seq = found OFFSET 0) report WHERE is_match OR steps = "
          + MAX_STEPS
          + " ORDER BY steps")
  Flux<Step> search(
      @Nullable Address signer,
      @Nullable Address called,
      @Nullable Hash32 hash,
      @Nullable Long slot,
      @Nullable ChainId chain,
      @Nullable String status,
      long first,
      long before,
      int limit);

  /**
   * Finds the first {@code seq} from which the xTs were admitted at or after a time. It bisects the
   * primary key, which has the order of admission, and passes over xTs that were admitted twice.
   */
  @Query(
      """
      WITH RECURSIVE bounds (low, high) AS (
        SELECT 0::bigint, coalesce(max(seq), 0) + 1 FROM xt
        UNION ALL
        SELECT CASE WHEN is_late THEN low ELSE middle + 1 END, CASE WHEN is_late THEN middle ELSE high END
        FROM bounds, LATERAL (SELECT (low + high) / 2 AS middle) m, LATERAL (
          SELECT coalesce((SELECT queued_at >= :time FROM xt WHERE seq >= middle AND NOT resent ORDER BY seq LIMIT 1), true)
            AS is_late OFFSET 0) l
        WHERE low < high
      ) SELECT max(low) FROM bounds
      """)
  Mono<Long> firstAt(Instant time);
}
