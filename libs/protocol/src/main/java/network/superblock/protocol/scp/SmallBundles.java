package network.superblock.protocol.scp;

import network.superblock.protocol.message.Bundle;

/**
 * Tells which bundles may run in the next block if they miss the one that they were planned for.
 * Fixed latency takes most of their time, so a new, smaller bundle would hardly be faster. See
 * docs/spec/sequencer.md, "Late bundles".
 */
public final class SmallBundles {

  /** The highest total gas limit of a small bundle of several xTs. */
  public static final long GAS = 3_000_000;

  private SmallBundles() {}

  public static boolean isSmall(Bundle bundle) {
    return bundle.size() == 1
        || bundle.xts().stream().mapToLong(LegBudget::gasLimitOf).sum() <= GAS;
  }
}
