package network.superblock.xtqueue.domain.scheduler;

import java.util.SortedMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;

/**
 * An I/O task issued by {@link OfferScheduler}. The caller runs tasks concurrently with a timeout,
 * and reports each completion exactly once. Until then, the caller owns the task and its planner.
 */
public sealed interface PlanningTask {

  /**
   * Ask the rollup's sequencer for its next block, and wait until the planning node has the parent.
   */
  record Announce(ChainId chain) implements PlanningTask {}

  /** Plans a bundle by running simulation rounds until the planner has finished. */
  record Plan(BundlePlanner planner) implements PlanningTask {}

  /** Simulates one xT alone in these blocks until the planner has finished. */
  record SoloSimulation(XtRequest xt, Planner planner, SortedMap<ChainId, AnnouncedBlock> blocks)
      implements PlanningTask {}
}
