package network.superblock.simulator.world;

import java.util.List;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.Service;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.opstack.OpNode;

/** Crashes, pauses, outages and wrong clocks. With the calm slots everything is back. */
final class Accidents {

  /** Less than the leader timeout, more than the SCP timer, more than a slot, in milliseconds. */
  private static final List<Integer> DURATIONS = List.of(60, 250, 900, 2_000, 4_000);

  private final World world;
  private final Dice dice;

  Accidents(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
  }

  void happenUntil(int millis) {
    if (world.plan().isQuiet()) {
      return;
    }
    for (var i = 0; i < world.plan().accidents(); i++) {
      world.stage().clock().after(dice.between(1_000, millis), this::happen);
    }
    for (var rollup : world.rollups()) {
      rollup
          .node()
          .ifPresent(node -> {
            for (var i = dice.between(0, 3); i > 0; i--) {
              world
                  .stage()
                  .clock()
                  .after(dice.between(1_000, millis), () -> befallNode(rollup, node));
            }
          });
    }
  }

  private void happen() {
    if (world.isCalm()) {
      return;
    }
    int duration = dice.pick(DURATIONS);
    var kind = dice.between(0, 12);
    world.tell("accident " + kind + " for " + duration + " ms");
    switch (kind) {
      case 0, 1, 2 -> befall(dice.pick(world.replicas()), duration);
      case 3, 4 -> befallSequencer(dice.pick(world.rollups()), duration);
      case 5 -> befallClient(dice.pick(world.rollups()), duration);
      case 6 -> dice.pick(world.rollups()).sequencer().cutOffFor(duration);
      case 7 -> world.stage().kafka().goAwayFor(duration);
      case 8 -> befall(world.store(), duration);
      case 9 -> world.misjudgeFor(dice.pick(world.rollups()).chain(), duration);
      case 10 -> befall(dice.pick(List.of(world.queue(), world.superblocks())), duration);
      case 11 -> befall(dice.pick(world.rollups()).planningNode(), duration);
      default -> setClockWrong();
    }
  }

  private void befall(Service service, int duration) {
    switch (dice.between(0, 2)) {
      case 0 -> service.crashFor(duration);
      case 1 -> service.pauseFor(duration);
      default -> service.cutOffFor(duration);
    }
  }

  private void befall(PlanningNode node, int duration) {
    if (dice.chance(0.5)) {
      node.goAwayFor(duration);
    } else {
      node.becomeSlowerFor(duration, dice.pick(List.of(80, 300, 5_000)));
    }
  }

  private void befallSequencer(Rollup rollup, int duration) {
    world.excuse(rollup, duration);
    // Behind op-node a second process is another member, which OpRestarts plays.
    switch (dice.between(0, rollup.node().isPresent() ? 1 : 2)) {
      case 0 -> rollup.sequencer().crashFor(duration);
      case 1 -> rollup.sequencer().pauseFor(duration);
      default -> startSecond(rollup, duration);
    }
  }

  private void startSecond(Rollup rollup, int duration) {
    // Before a rollup's first block, nothing shows a process on another disk that it is second.
    if (dice.chance(0.5) || rollup.client().head().number().value() == 0) {
      rollup.sequencer().startSecondFor(duration);
    } else {
      world.sequencerElsewhere(rollup).runFor(2L * duration);
    }
  }

  private void befallNode(Rollup rollup, OpNode node) {
    var depth = dice.between(1, OpNode.FINAL_DEPTH);
    var kind = dice.between(0, 4);
    world.tell("op-node of chain " + rollup.chain() + ": accident " + kind + ", depth " + depth);
    world.excuse(rollup, 0);
    switch (kind) {
      case 0, 1 -> node.reorg(depth);
      case 2 -> node.endWindow(depth);
      case 3 -> node.deriveAgain(depth);
      default -> node.bypassFor(dice.pick(DURATIONS));
    }
  }

  private void befallClient(Rollup rollup, int duration) {
    world.excuse(rollup, duration);
    if (dice.chance(0.5)) {
      rollup.connection().goAwayFor(duration);
      var lost = dice.between(0, 3);
      rollup
          .node()
          .ifPresentOrElse(
              node -> node.crashClientFor(duration, lost), () -> rollup.client().loseBlocks(lost));
    } else {
      int slowness = dice.pick(List.of(80, 300, 5_000));
      rollup.connection().becomeSlowerFor(duration, slowness);
      world.excuse(rollup, duration + slowness);
    }
  }

  private void setClockWrong() {
    var service = dice.pick(world.services());
    service.clock().goAheadBy(dice.between(-400, 400));
    for (var rollup : world.rollups()) {
      if (rollup.members().contains(service)) {
        world.excuse(rollup, Integer.MAX_VALUE);
      }
    }
  }
}
