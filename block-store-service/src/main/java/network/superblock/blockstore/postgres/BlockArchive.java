package network.superblock.blockstore.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.blockstore.postgres.BlockQueries.BlockBody;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds the blocks that {@link ChainStore} has stored, and deletes old ones. All calls block. */
@Component
public final class BlockArchive {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SLOT_LOG_RETENTION = Duration.ofDays(1);

  private final BlockQueries queries;
  private final BlockRepository blocks;
  private final ChainRepository chains;
  private final SlotLogRepository slotLog;

  BlockArchive(
      BlockQueries queries,
      BlockRepository blocks,
      ChainRepository chains,
      SlotLogRepository slotLog) {
    this.queries = queries;
    this.blocks = blocks;
    this.chains = chains;
    this.slotLog = slotLog;
  }

  /** Finds the verdict that accepted a block. */
  public Optional<BlockVerdict> acceptanceOf(ChainId chain, Hash32 hash) {
    return queries.body(chain, hash).map(BlockBody::verdict).blockOptional(TIMEOUT);
  }

  /** Finds an accepted block, or an accepted candidate block whose xT no block holds yet. */
  public Optional<L2Block> find(ChainId chain, Hash32 hash) {
    var candidates =
        chains
            .instances(chain)
            .flatMap(row -> Mono.justOrEmpty(row.candidate()))
            .map(CandidateBlock::block);
    return queries
        .body(chain, hash)
        .map(BlockBody::message)
        .switchIfEmpty(candidates.filter(block -> block.hash().equals(hash)).next())
        .blockOptional(TIMEOUT);
  }

  /**
   * Deletes old rows, and returns the number of deleted blocks. A retention of 0 keeps all blocks.
   */
  public long prune(Duration retention, Instant now) {
    var isShorter = retention.isPositive() && retention.compareTo(SLOT_LOG_RETENTION) < 0;
    // There is no timeout: the first call after the retention was lowered may take long.
    slotLog.keepLast((isShorter ? retention : SLOT_LOG_RETENTION).toSeconds()).block();
    return retention.isZero() ? 0 : requireNonNull(blocks.prune(now.minus(retention)).block());
  }
}
