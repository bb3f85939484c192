package network.superblock.xtqueue.domain.scheduler;

import java.util.SortedMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;

/**
 * A simulation or sequencer call that the bundle scheduler asks its service to run. The service
 * runs tasks concurrently with a timeout, and reports each completion exactly once. Until then, the
 * scheduler must not access the task's state.
 */
public sealed interface PlanningTask {

  /** Asks a sequencer for its next block, and waits until the simulating node has the parent. */
  record Announce(ChainId chain) implements PlanningTask {}

  /** Plans a bundle by running simulation rounds until the planner has finished. */
  record Plan(BundlePlanner planner) implements PlanningTask {}

  /** Simulates one xT outside any bundle, in its rollups' next blocks, to find its messages. */
  record SoloSimulation(XtRequest xt, Planner planner, SortedMap<ChainId, AnnouncedBlock> blocks)
      implements PlanningTask {}
}
