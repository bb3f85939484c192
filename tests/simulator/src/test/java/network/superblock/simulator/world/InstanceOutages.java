package network.superblock.simulator.world;

import java.time.Duration;
import java.util.List;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.simulator.Dice;

/** Takes the publisher, Kafka or single links away in the middle of instances. */
final class InstanceOutages {

  /** From less than the timeout of a withdrawal to more than two slots, in milliseconds. */
  private static final List<Integer> DURATIONS = List.of(300, 900, 2_000, 4_000, 9_000);

  private final World world;
  private final Dice dice;

  InstanceOutages(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
  }

  void aimAtInstances() {
    var likelihood = dice.pick(List.of(0.0, 0.1, 0.4));
    world
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof SlotRecord.StartSc && dice.chance(likelihood / 2)) {
            world.stage().clock().after(dice.between(0, 120), this::inject);
          }
          if (entry.record() instanceof SlotRecord.PreCommit && dice.chance(likelihood)) {
            world.stage().clock().after(dice.between(0, dice.pick(List.of(0, 10))), this::inject);
          }
        });
  }

  private void inject() {
    var left = Duration.between(world.stage().clock().now(), world.endOfFaults());
    if (!left.isPositive()) {
      return;
    }
    var millis = Math.min(left.toMillis(), dice.pick(DURATIONS));
    var kind = dice.between(0, 5);
    world.tell("outage " + kind + " for " + millis + " ms");
    switch (kind) {
      case 0 -> world.stage().kafka().goAwayFor(millis);
      case 1 -> world.replicas().forEach(replica -> replica.crashFor(millis));
      case 2 -> world.partners().goAwayFor(millis);
      case 3 -> world.rollups().forEach(rollup -> rollup.sequencer().loseKafkaFor(millis));
      default -> dice.pick(world.rollups()).sequencer().loseKafkaFor(millis);
    }
    if (dice.chance(0.5)) {
      world.stage().clock().after(dice.between(0, dice.pick(List.of(10, 2_000))), this::inject);
    }
  }
}
