package network.superblock.xtqueue.domain.scheduler;

/**
 * The size of the scheduling window: the xTs that the queue keeps in memory for planning. The
 * limits apply separately to xTs with and without reputation, and with and without an API key.
 *
 * @param maxOffers the total capacity, in xTs
 * @param maxPerChain the capacity per rollup. An xT needs free capacity on any one of its rollups
 */
public record OfferRules(int maxOffers, int maxPerChain) {

  // The default limits on how many xTs the queue keeps in memory for planning.
  public static final int DEFAULT_MAX_OFFERS = 1_024;
  public static final int DEFAULT_MAX_PER_CHAIN = 256;

  public OfferRules {
    if (maxOffers < 1 || maxPerChain < 1) {
      throw new IllegalArgumentException("the window must have capacity for an offer");
    }
  }
}
