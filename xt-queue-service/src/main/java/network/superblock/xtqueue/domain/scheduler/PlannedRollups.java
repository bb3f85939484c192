package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.xtqueue.domain.scheduler.PlannedRollup.NextBlock;

/** Holds what the queue knows of each rollup's next block, and asks for it when it is needed. */
final class PlannedRollups {

  private final Map<ChainId, PlannedRollup> byChain = new HashMap<>();
  private final DueWork work;

  PlannedRollups(DueWork work) {
    this.work = work;
  }

  PlannedRollup get(ChainId chain) {
    return byChain.computeIfAbsent(chain, PlannedRollup::new);
  }

  /** Lists the rollups whose sequencer or planning node has not yet answered for the next block. */
  List<ChainId> asked() {
    return byChain.keySet().stream().filter(chain -> get(chain).isAsked()).toList();
  }

  /**
   * Returns the next block of each rollup, or nothing while one is missing. Their parents hold all
   * that was in a block at {@code since}.
   */
  SortedMap<ChainId, NextBlock> nextBlocks(Set<ChainId> chains, Instant since, Instant now) {
    var blocks = new TreeMap<ChainId, NextBlock>();
    for (var chain : chains) {
      var rollup = get(chain);
      rollup.next(since).ifPresent(next -> blocks.put(chain, next));
      rollup.ask(work, now);
    }
    return blocks.size() == chains.size() ? blocks : Collections.emptySortedMap();
  }
}
