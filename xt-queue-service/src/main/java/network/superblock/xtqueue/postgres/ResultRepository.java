package network.superblock.xtqueue.postgres;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.xt.LegReports;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The statements on the results of xTs. */
interface ResultRepository extends Repository<ResultRepository.ResultRow, Long> {

  /** A row of the table {@code leg_result}, with its xT's id and the orders in its logs. */
  record ResultRow(
      XtId id,
      ChainId chain,
      Slot slot,
      SequenceNumber sequence,
      long run,
      long gasUsed,
      String result,
      List<OrderLog> orders) {

    /** A contract says that it has executed an order of this account. */
    record OrderLog(Address contract, Address account) {

      static List<OrderLog> of(LegResult leg) {
        return leg.transactions().stream()
            .flatMap(transaction -> transaction.logs().stream())
            .flatMap(log ->
                OrdersContract.userOf(log).map(user -> new OrderLog(log.contract(), user)).stream())
            .toList();
      }
    }

    /** A vote's number has 31 bits, so a run in a block counts as later than all votes. */
    private static final long FIRST_RUN_IN_A_BLOCK = 1L << 31;

    static Stream<ResultRow> of(BlockVerdict verdict) {
      return switch (verdict) {
        case BlockVerdict.CandidateAccepted candidate ->
            of(verdict.chain(), candidate.vote().value(), candidate.results());
        case BlockVerdict.Accepted block ->
            of(verdict.chain(), FIRST_RUN_IN_A_BLOCK + block.rewinds(), block.results());
        default -> Stream.empty();
      };
    }

    /** A rollup without a verifying client could claim any number, so each one is bounded. */
    private static long gasUsedBy(LegResult leg) {
      return leg.transactions().stream()
          .mapToLong(each -> Math.min(each.gasUsed(), LegBudget.GAS_USED))
          .sum();
    }

    private static Stream<ResultRow> of(ChainId chain, long run, List<LegResult> legs) {
      return legs.stream()
          .map(leg ->
              new ResultRow(
                  leg.xt(),
                  chain,
                  leg.instance().slot(),
                  leg.instance().sequence(),
                  run,
                  gasUsedBy(leg),
                  LegReports.toJson(chain, leg),
                  OrderLog.of(leg)));
    }
  }

  /**
   * Keeps the latest run of each leg and the users of its orders, so a repeated verdict changes
   * nothing. Returns the xTs that have a new run although they were committed before.
   */
  @Query(
      """
      WITH input AS (
        SELECT DISTINCT ON (x.seq, i.chain) x.seq AS xt, i.*
        FROM jsonb_to_recordset(:rows) AS i(id bytea, chain bigint, slot bigint, sequence bigint,
          run bigint, gas_used bigint, result text, orders jsonb)
        JOIN xt x USING (id) ORDER BY x.seq, i.chain, i.slot DESC, i.sequence DESC, i.run DESC
      ), saved AS (
        INSERT INTO leg_result AS old
        SELECT xt, chain, slot, sequence, run, gas_used, result FROM input
        ON CONFLICT (xt, chain) DO UPDATE SET
          slot = excluded.slot, sequence = excluded.sequence, run = excluded.run,
          gas_used = excluded.gas_used, result = excluded.result
        WHERE (excluded.slot, excluded.sequence, excluded.run) > (old.slot, old.sequence, old.run)
        RETURNING xt, chain
      ), users AS (
        SELECT i.xt, i.chain, o.account
        FROM input i, jsonb_to_recordset(i.orders) AS o(contract bytea, account bytea)
        WHERE (i.xt, i.chain) IN (SELECT * FROM saved)
          AND o.contract = (SELECT c.orders FROM xt_chain c WHERE c.chain = i.chain AND c.xt = i.xt)
      ), earlier_users AS (
        DELETE FROM order_user
        WHERE xt = ANY (ARRAY(SELECT xt FROM saved)) AND (xt, chain) IN (SELECT * FROM saved)
          AND (xt, chain, account) NOT IN (SELECT * FROM users)
      ), new_users AS (
        INSERT INTO order_user SELECT * FROM users ON CONFLICT DO NOTHING
      )
      SELECT seq FROM xt WHERE seq = ANY (ARRAY(SELECT xt FROM saved)) AND status IN
      """
          + XtRow.COMMITTED)
  Flux<Long> save(JsonRows rows);

  /**
   * Adds the event CORRECTED to those of the committed xTs whose results are not the last ones that
   * users were told. Earlier corrections lose their results, because a rollup can rewind for ever.
   */
  @Query(
      """
      WITH latest AS MATERIALIZED (
        SELECT seq, status, slot, sequence, superblock, l1_transaction,
          results_of(seq, slot, sequence) AS results
        FROM xt WHERE seq = ANY (ARRAY(SELECT jsonb_array_elements_text(:xts)::bigint))
      ), changed AS (
        SELECT * FROM latest WHERE results IS NOT NULL AND results IS DISTINCT FROM (
          SELECT e.results FROM event e WHERE e.xt = seq AND e.results IS NOT NULL
          ORDER BY e.id DESC LIMIT 1)
      ), outdated AS (
        UPDATE event SET results = NULL
        WHERE xt = ANY (ARRAY(SELECT seq FROM changed)) AND name = 'CORRECTED'
          AND results IS NOT NULL
      )
      INSERT INTO event (xt, at, name, status, slot, sequence, superblock, l1_transaction, results)
      SELECT seq, :now, 'CORRECTED', status, slot, sequence, superblock, l1_transaction, results
      FROM changed ORDER BY seq
      """)
  Mono<Void> correct(JsonRows xts, Instant now);
}
