package network.superblock.bench;

import java.util.Locale;
import network.superblock.market.TraderRole;

/** The ways of sending a swap whose throughput the market benchmark measures, in its order. */
public enum SwapKind {
  /** Self-signed, with a quote for each swap. */
  KEYS(TraderRole.SWAPPER),
  /** Self-signed, from one quote that all users share. */
  SHARED_QUOTE(TraderRole.SHARED_QUOTE_SWAPPER),
  /** Orders, with a quote for each. */
  ORDERS(TraderRole.RELAYED_SWAPPER),
  /** Orders, from one quote that all users share. */
  SHARED_ORDERS(TraderRole.SHARED_QUOTE_RELAYED_SWAPPER),
  /** Ordinary transactions, each after its gas estimate. */
  SPONSORED(TraderRole.SPONSORED_SWAPPER),

  /** Orders that users open on chain, with a quote for each. */
  ONCHAIN(TraderRole.ONCHAIN_SWAPPER);

  private final TraderRole role;

  SwapKind(TraderRole role) {
    this.role = role;
  }

  public TraderRole role() {
    return role;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
