package network.superblock.api.xt;

import java.util.HashSet;
import java.util.Set;
import network.superblock.ethereum.ChainId;

/**
 * The {@code prepare} requests that an overloaded queue refuses alike, so that the console may
 * repeat one refusal for all of them. See docs/policy/order.md, "Overload".
 *
 * @param chains the rollups that the calls and their quote name
 * @param isAnonymous whether the callers have no API key
 */
public record QuoteRefusal(Set<ChainId> chains, boolean isAnonymous) {

  /**
   * The response header with which the queue marks a refusal that holds for all such requests. Its
   * value is their {@link #callers}.
   */
  public static final String HEADER = "Superblock-Refused-Callers";

  /** Returns the set of requests to which these calls belong. */
  public static QuoteRefusal of(UnsignedXt xt, boolean isAnonymous) {
    var chains = new HashSet<ChainId>();
    xt.legs().forEach(leg -> chains.add(leg.chainId()));
    var quote = xt.quote();
    if (quote != null) {
      quote.addedLegs().forEach(leg -> chains.add(leg.chainId()));
    }
    return new QuoteRefusal(Set.copyOf(chains), isAnonymous);
  }

  /** Names the kind of caller. */
  public String callers() {
    return isAnonymous ? "addresses" : "keys";
  }
}
