package network.superblock.simulator.world;

import static java.util.stream.Collectors.joining;
import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static network.superblock.simulator.world.Scene.C;

import java.util.List;
import java.util.TreeSet;
import network.superblock.simulator.Dice;
import network.superblock.simulator.world.Arrivals.User;

/**
 * An attacker and the honest users whom it tries to starve for a minute.
 *
 * @param percent the honest load, as a percentage of the machine's capacity
 * @param prepares whether the honest users prepare their xTs
 */
record AttackScene(
    long seed,
    Machine machine,
    int percent,
    List<User> users,
    boolean prepares,
    Groups groups,
    Attacker attacker) {

  /** The sets of rollups of the honest users and of the attacker. */
  enum Groups {
    /** Everybody uses A and B. */
    ONE,
    /** The honest users also use B and C. */
    OVERLAPPING,
    /** The honest users use A and B, and B and C. The attacker uses all three together. */
    ACROSS
  }

  static AttackScene draw(long seed) {
    var dice = new Dice(seed);
    var attacker = Attacker.draw(dice);
    var users = new TreeSet<User>();
    if (attacker.access() == Attacker.Access.HONEST_CALLER) {
      users.add(dice.pick(List.of(User.APP, User.BEHIND_ONE_ADDRESS)));
    }
    for (var count = dice.between(1, 4); count > 0; count--) {
      users.add(dice.pick(List.of(User.values())));
    }
    return new AttackScene(
        seed,
        dice.pick(List.of(Machine.FAST, Machine.SLOW_CLIENTS)),
        dice.pick(List.of(15, 30, 50, 50)),
        List.copyOf(users),
        dice.chance(0.7),
        dice.pick(List.of(Groups.ONE, Groups.ONE, Groups.OVERLAPPING, Groups.ACROSS)),
        attacker);
  }

  /** Returns the same attack with other arrivals and other network jitter. */
  AttackScene withSeed(long other) {
    return new AttackScene(other, machine, percent, users, prepares, groups, attacker);
  }

  /** Creates the network, and schedules the users' and the attacker's xTs. */
  Arrivals arrange() {
    var honest =
        groups == Groups.ONE ? List.of(List.of(A, B)) : List.of(List.of(A, B), List.of(B, C));
    var scene =
        new Arrivals(machine, seed, machine.capacity() * percent / 100, users, honest, prepares);
    attacker.attack(
        scene, groups == Groups.ACROSS ? List.of(A, B, C) : List.of(A, B), new Dice(seed));
    return scene;
  }

  /** Returns the Java expression that creates this scene, for pasting into a test. */
  @Override
  public String toString() {
    var names = users.stream().map(String::valueOf).collect(joining(", "));
    return "new AttackScene(%d, %s, %d, List.of(%s), %s, %s, %s)"
        .formatted(seed, machine, percent, names, prepares, groups, attacker);
  }
}
