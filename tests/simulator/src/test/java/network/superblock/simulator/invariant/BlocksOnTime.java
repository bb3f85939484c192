package network.superblock.simulator.invariant;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import network.superblock.ethereum.ChainId;
import network.superblock.simulator.ethereum.ExecutedBlock;

/** A block is adopted at most 250 ms after it was due, whatever is dead outside the rollup. */
final class BlocksOnTime extends Invariant {

  private final Map<ChainId, Instant> reached = new HashMap<>();
  private final Map<ChainId, Instant> excused = new HashMap<>();

  BlocksOnTime() {
    super("no block is more than 250 ms late");
  }

  /** A fault of the rollup's own may delay its blocks until then. */
  void excuse(ChainId chain, Instant until) {
    excused.merge(chain, until, BlocksOnTime::later);
  }

  /** Returns whether a fault of the rollup's own may have hit the block that was due then. */
  boolean isExcused(ChainId chain, Instant due) {
    return due.isBefore(excused.getOrDefault(chain, Instant.MIN));
  }

  /** op-node skips no height, so a block that is late with an excuse delays the next ones. */
  void catchUp(ExecutedBlock block, Instant now) {
    if (isExcused(block.chain(), block.timestamp())) {
      excuse(block.chain(), now);
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    reached.merge(block.chain(), block.timestamp(), BlocksOnTime::later);
  }

  /** The block that was due at {@code due} must be there now. */
  void requireBlock(ChainId chain, Instant due) {
    if (isExcused(chain, due)) {
      return;
    }
    var last = reached.getOrDefault(chain, Instant.MIN);
    require(!last.isBefore(due), () -> on(chain, "the last block is of " + last + " at " + due));
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
