package network.superblock.xtqueue.domain.scheduler;

/**
 * How far a group has recovered from its last late attempt. The cheapest tier of that bundle may
 * have caused a backlog, so the costlier tiers go first for a few bundles. See
 * docs/policy/order.md, "Bundles".
 */
sealed interface Lateness {

  /** For how many full bundles the costlier tiers go first. */
  int CATCH_UP_BUNDLES = 3;

  record OnTime() implements Lateness {}

  /** No bundle has committed since one with xTs of this tier, and no cheaper ones, was late. */
  record Late(Tier cheapest) implements Lateness {}

  /** Only full bundles have committed since. */
  record CatchingUp(Tier cheapest, int bundlesLeft) implements Lateness {}

  /** Returns whether this tier may have the next bundle without the late bundle's cheapest tier. */
  default boolean favours(Tier tier) {
    return switch (this) {
      case OnTime _ -> false;
      case Late(var cheapest) -> tier.compareTo(cheapest) < 0;
      case CatchingUp(var cheapest, _) -> tier.compareTo(cheapest) < 0;
    };
  }

  /** Returns the state after the commit of a bundle that used its whole gas budget. */
  default Lateness afterFullBundle() {
    return switch (this) {
      case Late(var cheapest) -> new CatchingUp(cheapest, CATCH_UP_BUNDLES - 1);
      case CatchingUp(var cheapest, var left) when left > 1 -> new CatchingUp(cheapest, left - 1);
      case CatchingUp _, OnTime _ -> new OnTime();
    };
  }
}
