package network.superblock.simulator.world;

import static network.superblock.simulator.world.Attacker.Access.ADDRESSES;
import static network.superblock.simulator.world.HostileXt.Trait.FAILS_IN_BLOCK;
import static network.superblock.simulator.world.HostileXt.Trait.GRIEFS;
import static network.superblock.simulator.world.HostileXt.Trait.GRIEFS_QUIETLY;
import static network.superblock.simulator.world.HostileXt.Trait.LONG_CONVERSATION;
import static network.superblock.simulator.world.HostileXt.Trait.RESTLESS;
import static network.superblock.simulator.world.HostileXt.Trait.SLOW_IN_BLOCK;
import static network.superblock.simulator.world.HostileXt.Trait.UNFUNDED;

import java.util.List;
import network.superblock.simulator.world.Arrivals.User;

/** Attacks that have starved honest users in the past. */
enum KnownAttack {
  SLOW_TRIALS(4, 1, 8, 60, new HostileXt(4_500_000, 1_650, SLOW_IN_BLOCK)),
  RESTLESS_PLANS(4, 1, 8, 60, new HostileXt(RESTLESS)),
  SPENT_REPUTATION(4, 1, 1, 2, new HostileXt(FAILS_IN_BLOCK)),
  LONG_CONVERSATIONS(2, 1, 2, 4, new HostileXt(LONG_CONVERSATION)),
  RARE_FAILURES(4, 0, 1, 4, new HostileXt(FAILS_IN_BLOCK)),
  FLOOD_OF_FAILURES(4, 0, 1, 0.2, new HostileXt(FAILS_IN_BLOCK)),
  GRIEFERS(4, 0, 1, 1, new HostileXt(GRIEFS)),
  QUIET_GRIEFERS(4, 0, 1, 1, new HostileXt(GRIEFS_QUIETLY)),
  /** More good xTs than the network can take try to make it refuse the others. */
  FLOOD_OF_COMMITS(4, 0, 1, 0.05, new HostileXt()),
  /** The griefer gets its victims penalized, and with them the API key that they share. */
  QUIET_GRIEFER_WITH_REPUTATION(1, 1, 1, 1, new HostileXt(GRIEFS_QUIETLY)),
  /** The node refuses each round, without naming an xT. */
  UNFUNDED_SPONSORED(4, 1, 48, 5, new HostileXt(UNFUNDED));

  private final int addresses;
  private final long reputation;
  private final int burst;
  private final double seconds;
  private final HostileXt xt;

  KnownAttack(int addresses, long reputation, int burst, double seconds, HostileXt xt) {
    this.addresses = addresses;
    this.reputation = reputation;
    this.burst = burst;
    this.seconds = seconds;
    this.xt = xt;
  }

  /** Returns the attack on a machine at half its capacity, against the users that it starved. */
  AttackScene on(Machine machine, long seed) {
    var users =
        this == QUIET_GRIEFER_WITH_REPUTATION
            ? List.of(User.APP)
            : List.of(User.REGULAR, User.REGULAR, User.REGULAR, User.NEW_WALLET);
    var attacker = new Attacker(ADDRESSES, addresses, reputation, burst, seconds, List.of(xt));
    return new AttackScene(
        seed, machine, 50, users, /* prepares= */ false, AttackScene.Groups.ONE, attacker);
  }
}
