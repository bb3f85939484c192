package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.xtqueue.domain.scheduler.PlannedRollup.NextBlock;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;

/**
 * Schedules simulations of single xTs outside any bundle, with limited concurrency. See
 * docs/spec/queue.md, "Solo simulation".
 */
final class SoloSimulations {

  // Limits on concurrent single-xT simulations, so no slow rollup or caller blocks the rest.
  private static final int OPEN_TO_ALL = 2;
  private static final int PER_GROUP = 6;
  private static final int PER_CHAIN = 8;

  private final XtWindow window;
  private final PlannedRollups rollups;
  private final DueWork work;
  private final AttemptOrder order;
  private final Map<PlanningTask.SoloSimulation, PendingXt> running = new HashMap<>();

  SoloSimulations(XtWindow window, PlannedRollups rollups, DueWork work, AttemptOrder order) {
    this.order = order;
    this.window = window;
    this.rollups = rollups;
    this.work = work;
  }

  /** Starts the solo simulations that are due, in the order of the lanes, and retries last. */
  void start(Instant now) {
    var line =
        window.byRank().stream()
            .filter(xt -> xt.solo() instanceof SoloState.Due && !xt.isPaused)
            .filter(xt -> xt.isWaiting(now) && xt.predecessors.isEmpty())
            .sorted(Comparator.comparingInt(PendingXt::lane).thenComparingInt(PendingXt::retries))
            .toList();
    for (var xt : line) {
      if (xt.solo() instanceof SoloState.Due due
          && !work.waitsFor(due.at(), now)
          && hasCapacityFor(xt)) {
        var blocks = rollups.nextBlocks(xt.chains, due.at(), now);
        if (!blocks.isEmpty()) {
          start(xt, due, blocks, now);
        }
      }
    }
  }

  private boolean hasCapacityFor(PendingXt xt) {
    var near =
        running.values().stream()
            .filter(it -> !Collections.disjoint(it.chains, xt.chains))
            .toList();
    var callers =
        near.stream()
            .filter(it -> it.chains.equals(xt.chains))
            .map(it -> it.stored.caller())
            .toList();
    var capacity = callers.contains(xt.stored.caller()) ? OPEN_TO_ALL : PER_GROUP;
    return near.size() < PER_CHAIN && callers.size() < capacity;
  }

  private void start(
      PendingXt xt, SoloState.Due due, SortedMap<ChainId, NextBlock> next, Instant now) {
    var blocks = new TreeMap<ChainId, AnnouncedBlock>();
    next.forEach((chain, it) -> blocks.put(chain, it.block()));
    var lastCommitted = new HashMap<ChainId, BlockNumber>();
    xt.chains.forEach(chain -> lastCommitted.put(chain, rollups.get(chain).lastCommitted()));
    xt.startSoloSimulation(due, lastCommitted, now);
    var chains = xt.request().transactions().stream().map(TransactionRequest::chain).toList();
    // Simulate the xT without cached mailbox messages, so no other xT affects the result.
    var task = new PlanningTask.SoloSimulation(xt.request(), new Planner(chains), blocks);
    running.put(task, xt);
    work.start(task);
  }

  /**
   * Completes a solo simulation. An xT that fails it gets a penalty if it was slow, or if a node
   * has rejected a plan at it.
   */
  void ended(PlanningTask.SoloSimulation task, boolean hasResponse, Instant now) {
    var xt = requireNonNull(running.remove(task));
    var run = (SoloState.Running) xt.solo();
    var took = Duration.between(run.since(), now);
    if (hasResponse && window.recall(xt.id).filter(xt::equals).isPresent()) {
      applyResult(xt, run, task, now);
    } else {
      xt.deferSoloSimulation(run.wasRefused(), now, now);
    }
    var wasSlow = took.compareTo(Attempt.TIMEOUT) > 0 && task.planner().hasRunEverywhere();
    if ((wasSlow || (run.wasRefused() && hasResponse))
        && !(xt.solo() instanceof SoloState.Passed)) {
      order.group(xt.chains).penalties.add(xt, now);
      order.group(xt.chains).chargeThrottled(xt.tier(), took, now);
    }
  }

  private void applyResult(
      PendingXt xt, SoloState.Running run, PlanningTask.SoloSimulation task, Instant now) {
    var objection = task.planner().objection();
    if (objection.isEmpty()) {
      xt.passed(task.planner().messages());
      return;
    }
    // The xT may have failed only because it depends on committed xTs that are not mined yet. In
    // that case, simulate it again after their block instead of aborting it.
    var lacksADraft =
        task.blocks().entrySet().stream()
            .filter(each -> !run.isConclusiveIn(each.getKey(), each.getValue().number()))
            .map(each -> rollups.get(each.getKey()).nextRequestAt())
            .max(Comparator.naturalOrder());
    var mayWait =
        task.planner().isUnderpriced(xt.request())
            && !window.callersAtQuota.contains(xt.stored.caller());
    if (mayWait || objection.get().mayRunAgain() || lacksADraft.isPresent() || xt.mayStart()) {
      xt.deferSoloSimulation(/* wasRefused= */ false, lacksADraft.orElse(now), now);
    } else {
      window.abort(xt, objection.get(), now);
    }
  }
}
