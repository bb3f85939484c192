package network.superblock.simulator.world;

import static network.superblock.simulator.world.Attacker.Access.ADDRESSES;
import static network.superblock.simulator.world.HostileXt.Trait.FAILS_IN_BLOCK;
import static network.superblock.simulator.world.HostileXt.Trait.FAILS_IN_PLAN;
import static network.superblock.simulator.world.HostileXt.Trait.GRIEFS;
import static network.superblock.simulator.world.HostileXt.Trait.GRIEFS_QUIETLY;
import static network.superblock.simulator.world.HostileXt.Trait.LONG_CONVERSATION;
import static network.superblock.simulator.world.HostileXt.Trait.RESTLESS;
import static network.superblock.simulator.world.HostileXt.Trait.SLOW_IN_BLOCK;
import static network.superblock.simulator.world.HostileXt.Trait.SLOW_IN_PLAN;
import static network.superblock.simulator.world.HostileXt.Trait.UNFUNDED;

import java.util.List;
import network.superblock.simulator.world.Arrivals.User;

/** Attacks that have starved honest users in the past. */
enum KnownAttack {
  SLOW_TRIALS,
  RESTLESS_PLANS,
  SPENT_REPUTATION,
  LONG_CONVERSATIONS,
  RARE_FAILURES,
  FLOOD_OF_FAILURES,
  GRIEFERS,
  QUIET_GRIEFERS,
  /** More good xTs than the network can take try to make it refuse the others. */
  FLOOD_OF_COMMITS,
  /** The griefer gets its victims penalized, and with them the API key that they share. */
  QUIET_GRIEFER_WITH_REPUTATION,
  /** The node refuses each round, without naming an xT. */
  UNFUNDED_SPONSORED,
  /** They skip the quote, so that a plan is the first to find them failing. */
  UNQUOTED_FAILURES,
  /** They skip the quote, and fail in a plan only after they have computed for a while. */
  SLOW_UNQUOTED_FAILURES;

  /** Returns the attack on a machine at half its capacity, against the users that it starved. */
  AttackScene on(Machine machine, long seed) {
    var users =
        this == QUIET_GRIEFER_WITH_REPUTATION
            ? List.of(User.APP)
            : List.of(User.REGULAR, User.REGULAR, User.REGULAR, User.NEW_WALLET);
    return new AttackScene(
        seed, machine, 50, users, /* prepares= */ false, AttackScene.Groups.ONE, attacker());
  }

  private Attacker attacker() {
    return switch (this) {
      case SLOW_TRIALS -> from(4, 1, 8, 60, new HostileXt(4_500_000, 1_650, SLOW_IN_BLOCK));
      case RESTLESS_PLANS -> from(4, 1, 8, 60, new HostileXt(RESTLESS));
      case SPENT_REPUTATION -> from(4, 1, 1, 2, new HostileXt(FAILS_IN_BLOCK));
      case LONG_CONVERSATIONS -> from(2, 1, 2, 4, new HostileXt(LONG_CONVERSATION));
      case RARE_FAILURES -> from(4, 0, 1, 4, new HostileXt(FAILS_IN_BLOCK));
      case FLOOD_OF_FAILURES -> from(4, 0, 1, 0.2, new HostileXt(FAILS_IN_BLOCK));
      case GRIEFERS -> from(4, 0, 1, 1, new HostileXt(GRIEFS));
      case QUIET_GRIEFERS -> from(4, 0, 1, 1, new HostileXt(GRIEFS_QUIETLY));
      case FLOOD_OF_COMMITS -> from(4, 0, 1, 0.05, new HostileXt());
      case QUIET_GRIEFER_WITH_REPUTATION -> from(1, 1, 1, 1, new HostileXt(GRIEFS_QUIETLY));
      case UNFUNDED_SPONSORED -> from(4, 1, 48, 5, new HostileXt(UNFUNDED));
      case UNQUOTED_FAILURES -> from(4, 0, 1, 0.05, new HostileXt(FAILS_IN_PLAN));
      case SLOW_UNQUOTED_FAILURES ->
          from(4, 0, 1, 0.2, new HostileXt(1_000_000, 300, SLOW_IN_PLAN, FAILS_IN_PLAN));
    };
  }

  private static Attacker from(
      int addresses, long reputation, int burst, double seconds, HostileXt xt) {
    return new Attacker(ADDRESSES, addresses, reputation, burst, seconds, List.of(xt));
  }
}
