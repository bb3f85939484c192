package network.superblock.simulator.world;

import java.time.Duration;
import java.util.List;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.simulator.Dice;

/**
 * Injects faults into an OP rollup's programs soon after its votes. None of these faults may break
 * an xT.
 */
final class OpRestarts {

  /** The last two exceed op-node's timeout, and the publisher's timeout. */
  private static final List<Integer> DURATIONS =
      List.of(60, 250, 900, 2_000, 4_000, 11_000, 20_000);

  /** A drain takes at most so many milliseconds. */
  private static final int DRAIN = 3_000;

  enum Fault {
    STOP,
    KILL,
    PAUSE,
    LOST_NOTE,
    OP_NODE_KILLED,
    CLIENT_KILLED,
    LEAD_MOVES,
    LEAD_MOVES_WITH_PAYLOAD
  }

  private final World world;
  private final Dice dice;

  OpRestarts(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
  }

  void aimAtVotes() {
    for (var rollup : world.rollups()) {
      if (rollup.node().isEmpty() || dice.chance(0.3)) {
        continue;
      }
      if (dice.chance(0.5)) {
        world.addStandby(rollup);
      }
      world
          .stage()
          .topics()
          .votes()
          .of(rollup.chain())
          .watch(signed -> {
            if (signed.message() instanceof Vote vote
                && vote.ballot() instanceof Ballot.Commit
                && dice.chance(0.3)) {
              injectSoon(rollup);
            }
          });
    }
  }

  /** Often a further fault follows, or the network is away too. */
  private void injectSoon(Rollup rollup) {
    world
        .stage()
        .clock()
        .after(
            dice.between(0, dice.pick(List.of(60, 1_500))),
            () -> {
              if (world.isCalm()) {
                return;
              }
              inject(world, rollup, dice.pick(List.of(Fault.values())), duration());
              var outage = duration();
              if (dice.chance(0.15)) {
                world.tell("Kafka is away for " + outage + " ms");
                world.stage().kafka().goAwayFor(outage);
              } else if (dice.chance(0.1)) {
                world.tell("the publisher is away for " + outage + " ms");
                world.replicas().forEach(replica -> replica.crashFor(outage));
              }
              if (dice.chance(0.5)) {
                injectSoon(rollup);
              }
            });
  }

  private int duration() {
    return untilCalmAtMost(world, dice.pick(DURATIONS));
  }

  private static int untilCalmAtMost(World world, int millis) {
    var left = Duration.between(world.stage().clock().now(), world.endOfFaults());
    return Math.clamp(left.toMillis(), 0, millis);
  }

  /** A pause puts off the end of a stopped process, so its downtime is fixed and excused then. */
  private static int beginDowntime(World world, Rollup rollup, int millis) {
    var downtime = untilCalmAtMost(world, millis);
    world.excuse(rollup, downtime);
    return downtime;
  }

  /**
   * Injects faults into the member that leads. Without a second member, a move of the lead only
   * ends the job.
   */
  static void inject(World world, Rollup rollup, Fault fault, int millis) {
    world.tell("chain " + rollup.chain() + ": " + fault + " for " + millis + " ms");
    world.excuse(rollup, fault == Fault.STOP ? DRAIN : millis);
    var node = rollup.node().orElseThrow();
    switch (fault) {
      case STOP -> rollup.sequencer().stopFor(() -> beginDowntime(world, rollup, millis));
      case KILL -> rollup.sequencer().crashFor(millis);
      case PAUSE -> rollup.sequencer().pauseFor(millis);
      case LOST_NOTE -> {
        rollup.sequencer().crashFor(millis);
        node.leader().store(RestartNote.OPEN);
      }
      case OP_NODE_KILLED -> node.crashFor(millis);
      case CLIENT_KILLED -> node.crashClientFor(millis, 2);
      case LEAD_MOVES -> node.moveLead();
      case LEAD_MOVES_WITH_PAYLOAD -> node.moveLeadWithNextPayload();
    }
  }
}
