package network.superblock.protocol.queue;

import java.time.Duration;

/**
 * The size of the queue's window: the xTs that it holds ready for its plans. The limits apply to
 * the covered xTs and to the others separately.
 *
 * @param maxOffers how many xTs the window holds
 * @param maxPerChain how many of them may touch one chain: enough to keep it busy, few enough that
 *     the others get their share of the window
 * @param reserveAfter how old a blocked xT becomes before no lower-ranked one may take its chains
 */
public record OfferRules(int maxOffers, int maxPerChain, Duration reserveAfter) {

  // A queue that sets nothing has these rules.
  public static final int DEFAULT_MAX_OFFERS = 1_024;
  public static final int DEFAULT_MAX_PER_CHAIN = 256;
  public static final int DEFAULT_RESERVE_SECONDS = 30;

  public OfferRules {
    if (maxOffers < 1 || maxPerChain < 1) {
      throw new IllegalArgumentException("the window must have room for an offer");
    }
    if (reserveAfter.isNegative()) {
      throw new IllegalArgumentException("reserveAfter must not be negative");
    }
  }
}
