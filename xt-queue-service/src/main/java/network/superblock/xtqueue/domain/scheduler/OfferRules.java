package network.superblock.xtqueue.domain.scheduler;

/**
 * The size of the queue's window: the xTs that it holds ready for its plans. The limits apply to
 * the covered xTs and to the others separately.
 *
 * @param maxOffers how many xTs the window holds
 * @param maxPerChain how many places each rollup has. An xT needs a free one on any of its rollups
 */
public record OfferRules(int maxOffers, int maxPerChain) {

  // A queue that sets nothing has these rules.
  public static final int DEFAULT_MAX_OFFERS = 1_024;
  public static final int DEFAULT_MAX_PER_CHAIN = 256;

  public OfferRules {
    if (maxOffers < 1 || maxPerChain < 1) {
      throw new IllegalArgumentException("the window must have room for an offer");
    }
  }
}
