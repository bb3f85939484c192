package network.superblock.blockstore;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.block.ChainState;
import network.superblock.protocol.message.BlockRef;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.L2Block;
import network.superblock.runtime.postgres.LogPosition;
import reactor.core.publisher.Mono;

/**
 * The rollups' chains with all their accepted blocks, and how far the topics were read for them.
 * One replica writes at a time.
 */
public interface ChainArchive {

  /** Begins a new epoch: whoever led before writes nothing any more. */
  Mono<Checkpoint> takeOver();

  /**
   * Where a replica finds everything when it begins to lead.
   *
   * @param untold verdicts that may not stand in the verdict topic yet
   */
  record Checkpoint(
      long epoch,
      LogPosition position,
      SortedMap<ChainId, ChainState> chains,
      List<BlockVerdict> untold) {}

  /**
   * Keeps what came of some records, all or nothing. The verdicts of the update before this one
   * must stand in the verdict topic by now.
   *
   * @return fails with a {@link network.superblock.runtime.postgres.DeposedException} when another
   *     replica leads
   */
  Mono<Void> save(long epoch, Update update);

  /**
   * What came of some records.
   *
   * @param position after them
   * @param changes of the rollups' chains
   * @param judgements in the order in which they were given
   * @param settlements in the order of their topics
   */
  record Update(
      LogPosition position,
      List<Change> changes,
      List<Judgement> judgements,
      List<Settlement> settlements,
      Instant at) {}

  /** A rollup's chain before and after. */
  record Change(ChainState before, ChainState after) {}

  /** A block and the verdict on it. */
  record Judgement(L2Block block, BlockVerdict verdict) {}

  /** What became of superblocks. */
  sealed interface Settlement {

    /** A superblock settles each of these rollups up to the block. */
    record Built(SuperblockNumber superblock, SortedMap<ChainId, ChainHead> heads)
        implements Settlement {}

    /**
     * All superblocks after {@code lastValid} are void; the next ones settle their blocks again.
     */
    record RolledBack(SuperblockNumber lastValid) implements Settlement {}

    /** Its L1 block is final. */
    record Finalized(SuperblockNumber superblock) implements Settlement {}
  }

  /** The verdict that accepted a block, if it was accepted. */
  Mono<BlockVerdict> acceptanceOf(ChainId chain, Hash32 hash);

  /** A block or candidate block that is or was accepted. */
  Mono<L2Block> find(ChainId chain, BlockRef block);

  /**
   * Forgets blocks whose superblock became final before {@code finalBefore}; but never a rollup's
   * last settled one.
   *
   * @return how many blocks were forgotten
   */
  Mono<Long> prune(Instant finalBefore);
}
