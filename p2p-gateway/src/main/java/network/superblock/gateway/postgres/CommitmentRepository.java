package network.superblock.gateway.postgres;

import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.PromiseKey;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores valid preconfirmations, data for detecting equivocation, and each chain's head. */
interface CommitmentRepository extends Repository<KnownCommitment, Hash32> {

  record InsertRow(SignedCommitment boundTo, boolean added, boolean raised, boolean lacksList) {}

  record NodeStateRow(
      @Embedded(onEmpty = Embedded.OnEmpty.USE_EMPTY) PreconfHead head,
      @Nullable UInt256 tipNumber,
      @Nullable Hash32 tipHash,
      long commitments) {}

  record EvidenceRow(
      @Embedded(onEmpty = Embedded.OnEmpty.USE_EMPTY) PromiseKey promise,
      SignedCommitment first,
      SignedCommitment second) {}

  record SeenRow(Hash32 id, Instant until) {}

  @Query("INSERT INTO node_state (chain_id) VALUES (:chain) ON CONFLICT DO NOTHING")
  Mono<Void> addChain(ChainId chain);

  @Query(
      """
      SELECT head_number AS block_number, head_window_end AS submission_window_end, tip_number,
        tip_hash, (SELECT count(*) FROM commitment WHERE chain_id = :chain) AS commitments
      FROM node_state WHERE chain_id = :chain
      """)
  Mono<NodeStateRow> state(ChainId chain);

  @Query(
      """
      UPDATE node_state SET tip_number = :number, tip_hash = :hash,
        head_window_end = CASE WHEN head_number < :number THEN 0 ELSE head_window_end END,
        head_number = greatest(head_number, :number)
      WHERE chain_id = :chain
      """)
  Mono<Void> setTip(ChainId chain, UInt256 number, @Nullable Hash32 hash);

  /**
   * Stores a preconfirmation and its transaction list, unless the signer has signed a conflicting
   * one. An empty {@code body} means no list.
   */
  @Query(
      """
      WITH bound AS (
        INSERT INTO promise (chain_id, signer, window_end, block_number, hash, signed)
        VALUES (:chain, :signer, :end, :number, :hash, :signed)
        ON CONFLICT (chain_id, signer, window_end, block_number)
        DO UPDATE SET hash = promise.hash RETURNING hash, signed),
      added AS (
        INSERT INTO commitment
          (chain_id, hash, block_number, window_end, signer, txlist_hash, signed)
        SELECT :chain, :hash, :number, :end, :signer, :list, :signed FROM bound
        WHERE bound.hash = :hash
        ON CONFLICT DO NOTHING RETURNING txlist_hash, block_number),
      named AS (
        INSERT INTO txlist (chain_id, hash, refs, named, lowest_block, size, body)
        SELECT :chain, txlist_hash, 1, true, block_number, length(:body), nullif(:body, ''::bytea)
        FROM added
        WHERE txlist_hash IS NOT NULL
        ON CONFLICT (chain_id, hash) DO UPDATE SET refs = txlist.refs + 1, named = true,
          lowest_block = CASE WHEN txlist.refs = 0 THEN EXCLUDED.lowest_block
            ELSE least(txlist.lowest_block, EXCLUDED.lowest_block) END,
          size = CASE WHEN txlist.body IS NULL THEN EXCLUDED.size ELSE txlist.size END,
          body = coalesce(txlist.body, EXCLUDED.body)
        RETURNING body IS NULL AS is_missing),
      raised AS (
        UPDATE node_state SET head_number = :number, head_window_end = :end FROM added
        WHERE chain_id = :chain AND (head_window_end, head_number) < (:end, :number)
          AND (tip_number IS NULL OR tip_number < :number)
        RETURNING 1),
      freed AS (
        DELETE FROM pending USING bound WHERE pending.chain_id = :chain
          AND pending.hash = :hash AND pending.signer = :signer AND bound.hash = :hash)
      SELECT signed AS bound_to, EXISTS (SELECT FROM added) AS added,
        EXISTS (SELECT FROM raised) AS raised,
        EXISTS (SELECT FROM named WHERE is_missing) AS lacks_list
      FROM bound
      """)
  Mono<InsertRow> insert(
      ChainId chain,
      Hash32 hash,
      UInt256 number,
      UInt256 end,
      Address signer,
      SignedCommitment signed,
      @Nullable Hash32 list,
      Bytes body);

  /**
   * Removes accepted preconfirmations that a reorg has invalidated. Those that may become valid
   * again, once their parent block or their slot's signer is known, move to the {@code pending}
   * table.
   */
  @Query(
      """
      WITH leaving AS (SELECT * FROM jsonb_populate_recordset(NULL::pending, :rows)),
      gone AS (
        DELETE FROM commitment WHERE chain_id = :chain
          AND hash IN (SELECT hash FROM leaving) RETURNING *),
      less AS (
        UPDATE txlist SET refs = refs - of_list.n,
          named = CASE WHEN refs = of_list.n THEN false ELSE named END, stored_at = :since
        FROM (
          SELECT txlist_hash, count(*)::integer AS n FROM gone
          WHERE txlist_hash IS NOT NULL GROUP BY txlist_hash) AS of_list
        WHERE txlist.chain_id = :chain AND txlist.hash = of_list.txlist_hash),
      waiting AS (
        INSERT INTO pending
          (chain_id, hash, parent, block_number, missing, peer, since, signer, signed)
        SELECT :chain, gone.hash, substring(gone.signed FROM 182 FOR 32), gone.block_number,
          waits.missing, '', :since, gone.signer, gone.signed
        FROM gone JOIN leaving AS waits USING (hash) WHERE waits.missing IS NOT NULL
        ON CONFLICT DO NOTHING)
      UPDATE node_state SET head_number = :head, head_window_end = :end WHERE chain_id = :chain
      """)
  Mono<Void> rewind(ChainId chain, JsonRows rows, Instant since, UInt256 head, UInt256 end);

  @Query("SELECT * FROM commitment WHERE chain_id = :chain AND hash = :hash")
  Mono<KnownCommitment> find(ChainId chain, Hash32 hash);

  @Query(
      """
      SELECT * FROM commitment WHERE chain_id = :chain AND block_number >= :from
      ORDER BY block_number, window_end, hash DESC LIMIT :most
      """)
  Flux<KnownCommitment> from(ChainId chain, UInt256 from, int most);

  @Query(
      """
      WITH RECURSIVE link AS (
        (SELECT c.*, 0 AS depth FROM commitment c, node_state s
          WHERE c.chain_id = :chain AND s.chain_id = :chain AND c.block_number = s.head_number
          ORDER BY c.window_end DESC, c.hash LIMIT 1)
        UNION ALL
        SELECT parent.*, link.depth + 1 FROM link JOIN commitment parent
          ON parent.chain_id = :chain AND parent.hash = substring(link.signed FROM 182 FOR 32)
          WHERE parent.block_number >= :from)
      SELECT DISTINCT ON (block_number) * FROM link WHERE block_number >= :from
      ORDER BY block_number, depth LIMIT :most
      """)
  Flux<KnownCommitment> ancestorsOfHead(ChainId chain, UInt256 from, int most);

  @Query(
      """
      SELECT * FROM commitment WHERE chain_id = :chain AND block_number < :number
      ORDER BY block_number DESC, window_end DESC, hash LIMIT 1
      """)
  Mono<KnownCommitment> latestBelow(ChainId chain, UInt256 number);

  @Query(
      """
      SELECT DISTINCT ON (block_number) * FROM commitment
      WHERE chain_id = :chain AND block_number >= :from
      ORDER BY block_number, window_end DESC, hash LIMIT :most
      """)
  Flux<KnownCommitment> latestOfEach(ChainId chain, UInt256 from, int most);

  @Query(
      """
      WITH gone AS (
        DELETE FROM commitment WHERE chain_id = :chain AND block_number < :below RETURNING *),
      less AS (
        UPDATE txlist SET refs = refs - named.n
        FROM (SELECT txlist_hash, count(*) AS n FROM gone GROUP BY txlist_hash) AS named
        WHERE txlist.chain_id = :chain AND txlist.hash = named.txlist_hash)
      SELECT count(*) FROM gone
      """)
  Mono<Long> deleteBelow(ChainId chain, UInt256 below);

  @Query(
      """
      DELETE FROM promise WHERE chain_id = :chain AND block_number < :below AND window_end <= :now
      """)
  Mono<Void> deletePromises(ChainId chain, UInt256 below, long now);

  @Query(
      """
      INSERT INTO evidence (chain_id, signer, window_end, block_number, first, second)
      VALUES (:chain, :signer, :end, :number, :first, :second) ON CONFLICT DO NOTHING
      """)
  Mono<Void> addEvidence(
      ChainId chain,
      Address signer,
      UInt256 end,
      UInt256 number,
      SignedCommitment first,
      SignedCommitment second);

  @Query("SELECT * FROM evidence WHERE chain_id = :chain ORDER BY id DESC LIMIT :most")
  Flux<EvidenceRow> evidence(ChainId chain, int most);

  @Query(
      """
      INSERT INTO seen_message SELECT :chain, id, until
      FROM jsonb_populate_recordset(NULL::seen_message, :rows)
      ON CONFLICT (chain_id, id) DO UPDATE SET until = excluded.until
      """)
  Mono<Void> markSeen(ChainId chain, JsonRows rows);

  @Query("SELECT * FROM seen_message WHERE chain_id = :chain ORDER BY until DESC LIMIT :most")
  Flux<SeenRow> seen(ChainId chain, int most);

  @Query("DELETE FROM seen_message WHERE chain_id = :chain AND until <= :now")
  Mono<Void> pruneSeen(ChainId chain, Instant now);
}
