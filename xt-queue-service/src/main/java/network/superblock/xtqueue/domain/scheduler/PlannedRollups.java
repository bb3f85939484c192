package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.xtqueue.domain.scheduler.PlannedRollup.NextBlock;

/** Caches each rollup's next block, and requests it from the sequencer on demand. */
final class PlannedRollups {

  private final Map<ChainId, PlannedRollup> byChain = new HashMap<>();
  private final DueWork work;

  PlannedRollups(DueWork work) {
    this.work = work;
  }

  PlannedRollup get(ChainId chain) {
    return byChain.computeIfAbsent(chain, PlannedRollup::new);
  }

  /**
   * Returns the next block of each rollup, or an empty map while any is unknown. Each block builds
   * on a chain head that was current at {@code since} or later.
   */
  SortedMap<ChainId, NextBlock> nextBlocks(Set<ChainId> chains, Instant since, Instant now) {
    var blocks = new TreeMap<ChainId, NextBlock>();
    for (var chain : chains) {
      var rollup = get(chain);
      rollup.next(since).ifPresent(next -> blocks.put(chain, next));
      rollup.requestNextBlock(work, now);
    }
    return blocks.size() == chains.size() ? blocks : Collections.emptySortedMap();
  }
}
