package network.superblock.xtqueue.domain.scheduler;

import java.util.EnumSet;
import java.util.Set;

/**
 * How costly it is for an attacker to send an xT, from the most costly to the cheapest. Each tier
 * has its own budget of wasted time, so that cheap xTs cannot use up that of the others. See
 * docs/policy/reputation.md, "Waste".
 */
enum Tier {
  /** The xT's caller has an API key, which the network's operator can revoke. */
  API_KEY,
  /** The caller is an IP address, and reputation covers the xT. */
  COVERED,
  /** The caller is an IP address, and the xT's owners lack reputation. */
  NEWCOMER;

  /**
   * Returns this tier and the cheaper ones. Wasted time counts against all of them, so that the
   * tiers together waste no more than one of them may.
   */
  Set<Tier> andCheaper() {
    return EnumSet.range(this, NEWCOMER);
  }
}
