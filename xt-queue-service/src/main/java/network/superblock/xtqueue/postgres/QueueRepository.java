package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.domain.status.Inclusion;
import network.superblock.xtqueue.domain.status.OpenSlot;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The SQL that admits, updates and deletes xTs, and keeps their lookup tables in sync. */
interface QueueRepository extends Repository<XtRow, Long> {

  String XTS = "SELECT" + XtRow.COLUMNS + "FROM xt ";
  String WITH_IDS = "WHERE id = ANY (ARRAY(SELECT jsonb_array_elements_text(:ids)::bytea))";

  /**
   * SQL that tests whether any queued xT is waiting for a recheck of its nonces. It uses min()
   * instead of EXISTS, for which Postgres may skip the index when its statistics are stale.
   */
  String HAS_HELD_BACK =
      "(SELECT min(check_at) IS NOT NULL FROM xt"
          + " WHERE covered IS NULL AND status = 'QUEUED' AND offered_slot IS NULL)";

  record QueueRow(int waiting, boolean paused, boolean hasSuspended, boolean hasHeldBack) {}

  @Query(
      """
      SELECT waiting, paused_since IS NOT NULL AS paused,
        EXISTS (SELECT FROM suspended_pair) AS has_suspended,
      """
          + HAS_HELD_BACK
          + " AS has_held_back FROM queue FOR UPDATE")
  Mono<QueueRow> lock();

  /** Returns the kinds of work that are pending in Postgres, such as xTs to offer or expire. */
  @Query(
      """
      SELECT 'WAITING' FROM queue WHERE waiting > 0
      UNION ALL SELECT 'CANDIDATE' WHERE EXISTS (SELECT FROM candidate)
      UNION ALL SELECT 'CANCELLED' WHERE (
        SELECT bool_or(cancelled) FROM xt WHERE offered_slot IS NOT NULL)
      UNION ALL SELECT 'EXPIRED' WHERE :now >= (
        SELECT min(expires_at) FROM xt WHERE status = 'QUEUED' AND offered_slot IS NULL)
      UNION ALL SELECT 'HELD_BACK' WHERE
      """
          + HAS_HELD_BACK)
  Flux<String> work(Instant now);

  @Query("UPDATE queue SET paused_since = CASE WHEN :paused THEN coalesce(paused_since, :now) END")
  Mono<Void> pause(boolean paused, Instant now);

  /** Reads the current slot and the sequence number of its next two-phase commit. */
  @Query(
      """
      SELECT slot, chains, (
        SELECT coalesce(max(sequence) + 1, 0) FROM event e
        WHERE name = 'STARTED' AND e.slot = queue.slot) AS next
      FROM queue
      """)
  Mono<OpenSlot> openSlot();

  @Query(
      """
      UPDATE queue SET slot = :slot,
        chains = ARRAY(SELECT jsonb_array_elements_text(:chains)::bigint)
      """)
  Mono<Void> saveOpenSlot(Slot slot, JsonRows chains);

  @Query(
      "SELECT binding, id, status FROM xt"
          + " WHERE binding = ANY (ARRAY(SELECT jsonb_array_elements_text(:bindings)::bytea))")
  Flux<BatchAdmission.KnownXt> known(JsonRows bindings);

  @Query(
      """
      UPDATE xt x SET cancelled = true, replaced_by = i.successor
      FROM (SELECT id AS replaced, replaced_by AS successor
            FROM jsonb_to_recordset(:replacements) AS r(id bytea, replaced_by bytea)) i
      WHERE x.id = i.replaced RETURNING
      """
          + XtRow.COLUMNS)
  Flux<XtRow> markReplaced(JsonRows replacements);

  /** Inserts admitted xTs, and deducts the signer reputation reserved for them. */
  @Query(
      """
      WITH input AS (
        SELECT * FROM jsonb_to_recordset(:xts) AS i(id bytea, binding bytea, request bytea,
          chains bigint[], signers bytea[], nonces jsonb, legs jsonb, transactions jsonb,
          rank bigint, queued_at timestamptz, expires_at timestamptz, covered boolean,
          check_at timestamptz, behind_gap boolean,
          gas_limits bigint, stake bigint, owners bytea[], caller text)
      ), entered AS (
        INSERT INTO xt (id, binding, request, chains, signers, rank, queued_at, expires_at, status,
          attempts, covered, check_at, behind_gap, gas_limits, stake, owners, caller)
        SELECT id, binding, request, chains, signers, rank, queued_at, expires_at, 'QUEUED', 0,
          covered, check_at, behind_gap, gas_limits, stake, owners, caller
        FROM input
        RETURNING seq, id, chains, signers, rank, queued_at, covered, caller
      ), events AS (
        INSERT INTO event (xt, at, name, status, attempts)
        SELECT seq, queued_at, 'QUEUED', 'QUEUED', 0 FROM entered ORDER BY seq
      ), by_chain AS (
        INSERT INTO xt_chain SELECT l.chain, seq, l.mailbox
        FROM entered JOIN input USING (id), jsonb_populate_recordset(NULL::xt_chain, legs) l
      ), by_transaction AS (
        INSERT INTO xt_transaction
        SELECT seq, t.chain, t.index, t.hash, t.sender, t.recipient, t.selector, t.value
        FROM entered JOIN input USING (id),
          jsonb_populate_recordset(NULL::xt_transaction, transactions) t
      ), by_signer AS (
        INSERT INTO xt_signer SELECT unnest(signers), seq FROM entered
      ), candidates AS (
        INSERT INTO candidate SELECT unnest(chains), covered, rank, seq, caller FROM entered
        WHERE covered IS NOT NULL
      ), by_nonce AS (
        INSERT INTO xt_nonce SELECT n.chain, n.signer, n.nonce, seq, n.tip, n.fee_cap, n.gas_cost
        FROM entered JOIN input USING (id), jsonb_populate_recordset(NULL::xt_nonce, nonces) n
        ON CONFLICT (chain, signer, nonce) DO UPDATE SET
          xt = excluded.xt, tip = excluded.tip, fee_cap = excluded.fee_cap,
          gas_cost = excluded.gas_cost
      ), counts AS (
        INSERT INTO signer SELECT s, count(*) FROM entered, unnest(signers) s GROUP BY s
        ON CONFLICT (signer) DO UPDATE SET waiting = signer.waiting + excluded.waiting
      ), waiting AS (
        UPDATE queue SET waiting = waiting + (SELECT count(*) FROM entered)
      )
      """
          + ReputationRepository.SAVE)
  Mono<Void> enter(JsonRows xts, JsonRows reputations);

  /**
   * Marks an xT as cancelled. The row lock stops the queue's leader from concurrently flagging it
   * as offered, which the leader does without the queue-wide lock.
   */
  @Query("UPDATE xt SET cancelled = true WHERE id = :id RETURNING" + XtRow.COLUMNS)
  Mono<XtRow> markCancelled(XtId id);

  /**
   * Stores the database's lineage. If that has changed and {@code mayBeRestored}, also notes which
   * xTs may have ended in the changes that a restore has lost. Until its first checkpoint, a
   * promoted server has its new timeline only in {@code pg_control_recovery}.
   */
  @Query(
      """
      UPDATE queue SET lineage = present.lineage, restored_up_to = CASE
        WHEN :mayBeRestored AND queue.lineage IS NOT NULL THEN (SELECT max(seq) FROM xt)
        ELSE restored_up_to END
      FROM (
        SELECT concat_ws(' ', s.system_identifier, greatest(c.timeline_id, r.min_recovery_end_timeline),
          (SELECT oid FROM pg_database WHERE datname = current_database()),
          CAST(CAST('queue' AS regclass) AS oid)) AS lineage
        FROM pg_control_system() s, pg_control_checkpoint() c, pg_control_recovery() r) present
      WHERE queue.lineage IS DISTINCT FROM present.lineage
      """)
  Mono<Void> saveLineage(boolean mayBeRestored);

  @Query("SELECT restored_up_to FROM queue WHERE restored_up_to IS NOT NULL")
  Mono<Long> restoredUpTo();

  @Query("UPDATE queue SET restored_up_to = NULL WHERE restored_up_to = :seq")
  Mono<Void> forgetRestore(long seq);

  /** Marks a batch of the waiting and running xTs up to {@code seq} as cancelled. */
  @Query(
      """
      UPDATE xt SET cancelled = true WHERE seq = ANY (ARRAY(
        SELECT seq FROM xt WHERE seq <= :seq AND status IN ('QUEUED', 'STARTED') AND NOT cancelled
        LIMIT :limit)) RETURNING
      """
          + XtRow.COLUMNS)
  Flux<XtRow> markCancelledUpTo(long seq, int limit);

  @Query(
      XTS
          + "WHERE status = 'QUEUED' AND offered_slot IS NULL AND expires_at <= :now LIMIT :limit FOR UPDATE")
  Flux<XtRow> lockExpired(Instant now, int limit);

  @Query(
      "UPDATE xt SET offered_slot = NULL WHERE id = :id AND status = 'QUEUED' RETURNING"
          + XtRow.COLUMNS)
  Flux<XtRow> unmarkQueued(XtId id);

  /** Replaces the reason of an aborted xT and of its abort event, if it is still {@code old}. */
  @Query(
      """
      WITH changed AS (
        UPDATE xt SET reason = :reason WHERE id = :id AND (status = 'ABORTED' AND reason = :old) IS TRUE
        RETURNING seq)
      UPDATE event SET reason = :reason WHERE id = (
        SELECT id FROM event WHERE xt = (SELECT seq FROM changed) AND reason = :old ORDER BY xt DESC, id DESC LIMIT 1)
      """)
  Mono<Void> replaceAbortReason(XtId id, String old, String reason);

  @Query(XTS + WITH_IDS)
  Flux<XtRow> withIds(JsonRows ids);

  @Query(
      XTS
          + "JOIN jsonb_to_recordset(:instances) AS i(slot bigint, sequence bigint) USING (slot, sequence)")
  Flux<XtRow> inInstances(JsonRows instances);

  @Query(XTS + "WHERE superblock = :number")
  Flux<XtRow> inSuperblock(SuperblockNumber number);

  @Query(XTS + "WHERE superblock > :number ORDER BY superblock LIMIT :limit")
  Flux<XtRow> afterSuperblock(SuperblockNumber number, int limit);

  @Query(XTS + "WHERE offered_slot = (SELECT slot FROM queue)")
  Flux<XtRow> offered();

  /**
   * Stores changed xTs. A row keeps its attempt count, slot and sequence number if the new status
   * has none.
   */
  @Query(
      """
      WITH changed AS (
        UPDATE xt x SET
          status = u.status, attempts = coalesce(u.attempts, x.attempts),
          slot = coalesce(u.slot, x.slot), sequence = coalesce(u.sequence, x.sequence),
          superblock = u.superblock, l1_transaction = u.l1_transaction,
          offered_slot = u.offered_slot,
          caller = CASE WHEN u.status IN ('QUEUED', 'CANCELLING', 'STARTED') THEN x.caller ELSE '' END,
          reason = CASE WHEN u.at IS NULL THEN x.reason ELSE u.reason END,
          ended_at = CASE WHEN u.final THEN coalesce(x.ended_at, u.at) END
        FROM jsonb_to_recordset(:xts) AS u(seq bigint, status text, final boolean, attempts int,
          slot bigint, sequence bigint, superblock bigint, l1_transaction bytea,
          offered_slot bigint, at timestamptz, reason text, waiting int)
        WHERE x.seq = u.seq
        RETURNING x.seq, x.chains, x.signers, x.rank, x.status, x.offered_slot, x.covered, x.caller,
          u.waiting
      ), dequeued AS (
        DELETE FROM candidate WHERE (chain, covered, rank, xt) IN (
          SELECT unnest(chains), covered, rank, seq FROM changed WHERE waiting = -1)
      ), requeued AS (
        INSERT INTO candidate SELECT unnest(chains), covered, rank, seq, caller FROM changed
        WHERE status = 'QUEUED' AND offered_slot IS NULL AND covered IS NOT NULL
        ON CONFLICT DO NOTHING
      ), freed AS (
        DELETE FROM xt_nonce WHERE xt = ANY (ARRAY(
          SELECT seq FROM changed WHERE status = 'BROKEN' OR status IN
      """
          + XtRow.FAILED
          + """
                ))
          ), counts AS (
            INSERT INTO signer
            SELECT s, sum(waiting) FROM changed, unnest(signers) s WHERE waiting <> 0 GROUP BY s
            ON CONFLICT (signer) DO UPDATE SET waiting = signer.waiting + excluded.waiting
          ), events AS (
            INSERT INTO event (xt, at, name, status, attempts, slot, sequence, superblock,
              l1_transaction, reason, results)
            SELECT xt, at, name, status, attempts, slot, sequence, superblock, l1_transaction, reason,
              CASE WHEN name = 'COMMITTED' THEN results_of(xt, slot, sequence) END
            FROM jsonb_populate_recordset(NULL::event, :events)
          )
          UPDATE queue SET waiting = waiting + (SELECT sum(waiting) FROM changed)
          """)
  Mono<Void> save(JsonRows xts, JsonRows events);

  @Query(
      """
      SELECT * FROM inclusion JOIN jsonb_to_recordset(:instances) AS i(slot bigint, sequence bigint)
      USING (slot, sequence) ORDER BY chain
      """)
  Flux<Inclusion> inclusions(JsonRows instances);

  @Query(
      """
      INSERT INTO inclusion SELECT * FROM jsonb_populate_recordset(NULL::inclusion, :rows)
      ON CONFLICT DO NOTHING
      """)
  Mono<Void> addInclusions(JsonRows rows);

  @Query(
      """
      SELECT * FROM superblock
      WHERE hash = ANY (ARRAY(SELECT jsonb_array_elements_text(:hashes)::bytea))
      """)
  Flux<SuperblockRow> superblocks(JsonRows hashes);

  @Query("SELECT * FROM superblock WHERE built AND number > :number")
  Flux<SuperblockRow> builtAfter(SuperblockNumber number);

  @Query(
      """
      INSERT INTO superblock
      SELECT hash, number, built, :now, on_l1 FROM jsonb_populate_recordset(NULL::superblock, :rows)
      ON CONFLICT (hash) DO UPDATE SET built = excluded.built, on_l1 = excluded.on_l1
      """)
  Mono<Void> saveSuperblocks(JsonRows rows, Instant now);

  /**
   * Deletes the oldest ended xTs whose deadline has passed, and returns how many. Keeps broken xTs,
   * because their repair and any reimbursement have no deadline.
   */
  @Query(
      """
      WITH old AS (
        DELETE FROM xt WHERE seq = ANY (ARRAY(
          SELECT seq FROM xt WHERE ended_at < :before AND expires_at < :now AND status <> 'BROKEN'
          ORDER BY ended_at LIMIT :limit))
        RETURNING seq, chains, signers
      ),
      by_chain AS (DELETE FROM xt_chain WHERE (chain, xt) IN (SELECT unnest(chains), seq FROM old)),
      by_signer AS (
        DELETE FROM xt_signer WHERE (signer, xt) IN (SELECT unnest(signers), seq FROM old)),
      by_nonce AS (DELETE FROM xt_nonce USING old WHERE xt = old.seq),
      by_transaction AS (DELETE FROM xt_transaction USING old WHERE xt = old.seq),
      by_account AS (DELETE FROM xt_account USING old WHERE xt = old.seq),
      results AS (DELETE FROM leg_result USING old WHERE xt = old.seq),
      events AS (DELETE FROM event USING old WHERE xt = old.seq RETURNING id)
      UPDATE queue SET pruned_event = greatest(pruned_event, (SELECT max(id) FROM events))
      RETURNING (SELECT count(*)::int FROM old)
      """)
  Mono<Integer> pruneXts(Instant before, Instant now, int limit);

  /**
   * Deletes up to {@code limit} rows from each table that outlasts the xTs, and returns the highest
   * count. Subqueries in place of joins keep Postgres from reading a whole table.
   */
  @Query(
      """
      WITH signers AS (DELETE FROM signer WHERE waiting = 0),
      reputations AS (
        DELETE FROM reputation WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM reputation WHERE updated_at < :reputationsBefore
          ORDER BY updated_at LIMIT :limit))
        RETURNING 1
      ), inclusions AS (
        DELETE FROM inclusion WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM inclusion i
          WHERE slot < least((SELECT min(slot) FROM xt WHERE status <> 'BROKEN'), (SELECT slot FROM queue))
            AND (SELECT count(*) = 0 FROM xt WHERE xt.slot = i.slot AND xt.sequence = i.sequence)
          ORDER BY slot LIMIT :limit))
        RETURNING 1
      ), superblocks AS (
        DELETE FROM superblock WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM superblock s
          WHERE seen_at < :before AND (SELECT count(*) = 0 FROM xt WHERE xt.superblock = s.number)
          ORDER BY seen_at LIMIT :limit))
        RETURNING 1
      )
      SELECT greatest((SELECT count(*) FROM reputations), (SELECT count(*) FROM inclusions),
        (SELECT count(*) FROM superblocks))::int
      """)
  Mono<Integer> pruneRest(Instant before, Instant reputationsBefore, int limit);
}
