package network.superblock.blockstore.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.api.block.BlockEvent;
import network.superblock.blockstore.BlockWithVerdict;
import network.superblock.blockstore.SettlementChange;
import network.superblock.blockstore.ValidationResults;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.log.LogPosition;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.service.postgres.TopicPositions.Lease;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Persists the chain states that the leader replica has validated, and loads them for the next
 * leader. All calls block.
 */
@Component
public final class ChainStore {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  // Limits an INSERT's size: a block may take 18 MiB as hex, and jsonb holds at most 256 MiB.
  private static final int BLOCKS_PER_STATEMENT = 4;
  // Limits an INSERT's size: a verdict that includes xT results may take 12 MiB as hex.
  private static final int VERDICTS_PER_STATEMENT = 16;

  private record SettledRow(
      ChainId chainId, SuperblockNumber superblock, BlockNumber number, Hash32 hash) {}

  private final ChainRepository rows;
  private final BlockRepository blocks;
  private final RewindRepository rewinds;
  private final TopicPositions positions;
  private final TransactionalOperator transactions;

  ChainStore(
      ChainRepository rows,
      BlockRepository blocks,
      RewindRepository rewinds,
      TopicPositions positions,
      TransactionalOperator transactions) {
    this.rows = rows;
    this.blocks = blocks;
    this.rewinds = rewinds;
    this.positions = positions;
    this.transactions = transactions;
  }

  public Lease takeOver() {
    return result(positions.takeOver("blocks"));
  }

  public Map<ChainId, ChainState> chains() {
    var instances = result(rows.instances(null).collectMultimap(InstanceRow::chainId));
    var waiting = result(rows.waiting().collectMultimap(WaitingBlockRow::chainId));
    var states = new TreeMap<ChainId, ChainState>();
    for (var row : result(rows.chains().collectList())) {
      var id = row.chainId();
      states.put(
          id,
          row.state(instances.getOrDefault(id, List.of()), waiting.getOrDefault(id, List.of())));
    }
    return states;
  }

  /** Lists the verdicts that may not be in Kafka yet. */
  public List<BlockVerdict> unsentVerdicts() {
    return result(
        rows.unsentVerdicts().map(ChainRepository.UnsentVerdictRow::message).collectList());
  }

  /**
   * Persists a batch's validation results and consumed Kafka offsets in one transaction. Replaces
   * the stored outbox, so the verdicts saved earlier must already be in Kafka. The batch must not
   * contain both a block and a rewind that drops it.
   */
  public void save(
      Lease lease,
      LogPosition position,
      ChainChanges changes,
      ValidationResults results,
      List<SettlementChange> settlements,
      Instant now) {
    var accepted = new ArrayList<BlockRow>();
    var events = new ArrayList<BlockEvent>();
    for (var each : results.blocks()) {
      if (each.verdict() instanceof Accepted verdict) {
        accepted.add(BlockRow.of(each.block(), verdict, now));
      }
      // Publish no API event for an accepted candidate block, because its xTs are still undecided.
      if (!(each.verdict() instanceof CandidateAccepted)) {
        events.add(event(each, now));
      }
    }
    var verdicts = Flux.fromIterable(results.verdicts());
    var placements =
        results.placements().stream().flatMap(each -> PlacementRow.of(each).stream()).toList();
    var work =
        Flux.concat(
            positions.save(lease, position),
            verdicts
                .ofType(BlockVerdict.Rewound.class)
                .concatMap(each -> rewinds.drop(each.chain(), each.head().number(), now)),
            rows.save(
                new JsonRows(changes.chains),
                new JsonRows(changes.endedInstances),
                new JsonRows(changes.validated),
                new JsonRows(results.verdicts().stream().limit(VERDICTS_PER_STATEMENT).toList()),
                new JsonRows(events)),
            verdicts
                .skip(VERDICTS_PER_STATEMENT)
                .buffer(VERDICTS_PER_STATEMENT)
                .map(JsonRows::new)
                .concatMap(rows::addVerdicts),
            chunks(changes.instances).concatMap(rows::saveInstances),
            chunks(changes.waiting).concatMap(rows::addWaiting),
            chunks(accepted).concatMap(blocks::add),
            chunks(placements).concatMap(rewinds::add),
            verdicts
                .ofType(BlockVerdict.Finalized.class)
                .concatMap(each ->
                    rewinds.deleteByChainIdAndNumberLessThanEqual(
                        each.chain(), each.block().number())),
            Flux.fromIterable(settlements).concatMap(change -> apply(change, now)));
    transactions.transactional(work).blockLast(TIMEOUT);
  }

  private Mono<Void> apply(SettlementChange change, Instant now) {
    return switch (change) {
      case SettlementChange.Built(var superblock, var heads) ->
          blocks.settle(
              JsonRows.of(
                  heads.entrySet(),
                  head ->
                      new SettledRow(
                          head.getKey(),
                          superblock,
                          head.getValue().number(),
                          head.getValue().hash())),
              now);
      case SettlementChange.RolledBack(var lastValid) -> blocks.rollBack(lastValid, now);
      case SettlementChange.Finalized(var superblock) -> blocks.markFinal(superblock, now);
    };
  }

  private static BlockEvent event(BlockWithVerdict validated, Instant now) {
    var block = validated.block();
    var rejected = validated.verdict() instanceof Rejected verdict ? verdict : null;
    return new BlockEvent(
        0,
        rejected == null ? BlockEvent.Kind.ACCEPTED : BlockEvent.Kind.REJECTED,
        now,
        block.chain(),
        block.slot(),
        block.number(),
        block.hash(),
        null,
        rejected == null ? null : rejected.reason(),
        rejected == null ? null : rejected.detail());
  }

  private static Flux<JsonRows> chunks(List<?> rowsWithBlocks) {
    return Flux.fromIterable(rowsWithBlocks).buffer(BLOCKS_PER_STATEMENT).map(JsonRows::new);
  }

  private static <T> T result(Mono<T> work) {
    return requireNonNull(work.block(TIMEOUT));
  }
}
