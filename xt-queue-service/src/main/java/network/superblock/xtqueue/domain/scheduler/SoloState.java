package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.Map;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;

/**
 * Whether an xT must be simulated outside any bundle. See docs/spec/queue.md, "Solo simulation".
 */
sealed interface SoloState {

  /** The xT may join a bundle, whose plan will be its first simulation. */
  record NotNeeded() implements SoloState {}

  /**
   * The xT stays out of bundles until it has passed a solo simulation.
   *
   * @param at when that simulation may start
   * @param conclusiveAfter per rollup, the block with the latest xT that had committed when this xT
   *     was first simulated alone; empty until then
   * @param wasRefused whether a node rejected the xT's last plan at this xT, which may also mean
   *     too large a plan
   */
  record Due(Instant at, Map<ChainId, BlockNumber> conclusiveAfter, boolean wasRefused)
      implements SoloState {

    Due(Instant at) {
      this(at, Map.of(), false);
    }
  }

  /** A solo simulation is running. The other components are those of {@link Due}. */
  record Running(Instant since, Map<ChainId, BlockNumber> conclusiveAfter, boolean wasRefused)
      implements SoloState {

    /**
     * Returns whether a failure in this block may abort the xT. In an earlier block, the xT may
     * have lacked the effects of a committed xT.
     */
    boolean isConclusiveIn(ChainId chain, BlockNumber block) {
      return block.compareTo(conclusiveAfter.getOrDefault(chain, block)) > 0;
    }
  }

  /** The xT has succeeded alone, in a solo simulation or in a quote. */
  record Passed() implements SoloState {}
}
