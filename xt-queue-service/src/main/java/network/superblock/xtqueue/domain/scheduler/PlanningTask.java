package network.superblock.xtqueue.domain.scheduler;

import java.util.SortedMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;

/**
 * Work for the rollups that {@link OfferScheduler} hands out. The caller runs tasks side by side,
 * bounds their time, and reports the end of each one exactly once. Until then the task and its
 * planner belong to the caller.
 */
public sealed interface PlanningTask {

  /**
   * Ask the rollup's sequencer for its next block, and wait until the planning node has the parent.
   */
  record Announce(ChainId chain) implements PlanningTask {}

  /** Run the planner's rounds until it has no next one. */
  record Plan(BundlePlanner planner) implements PlanningTask {}

  /** Run the rounds of one xT in these blocks, until the planner has no next one. */
  record Screen(XtRequest xt, Planner planner, SortedMap<ChainId, AnnouncedBlock> blocks)
      implements PlanningTask {}
}
