package network.superblock.relayer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import network.superblock.api.xt.XtQuote;
import network.superblock.relayer.jsonrpc.RollupNodes;

/**
 * Decides which orders may skip their simulation. An order that fails costs its user nothing, but
 * it occupies a signing key and takes reputation from the user that it names. Thread-safe. See
 * docs/operators/relayer.md, "Orders with a quote".
 */
final class UnsimulatedOrders {

  /** How long all orders of a caller are simulated after one of their xTs has failed. */
  static final Duration DISTRUST = Duration.ofMinutes(1);

  private static final int MAX_CALLERS = 100_000;
  private static final int KEY_SIGNATURE_SIZE = 65;

  private final Cache<String, Instant> lastFailures =
      Caffeine.newBuilder().maximumSize(MAX_CALLERS).build();

  private final RollupNodes nodes;
  private final InstantSource clock;

  UnsimulatedOrders(RollupNodes nodes, InstantSource clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  /** Returns the quote that may replace the simulation of a new order; empty if there is none. */
  Optional<XtQuote> quoteOf(String caller, AuthorizedOrder order) {
    // A token's permit or a smart wallet's signature could call a contract that imitates the
    // mailbox's error before the signature is verified.
    if (!(order instanceof AuthorizedOrder.Signed(var signed, var contracts))
        || order.hasTokenPermit()
        || signed.signature().size() > KEY_SIGNATURE_SIZE
        || isDistrusted(caller)) {
      return Optional.empty();
    }
    return OrderGas.quoteOf(signed, contracts.orders());
  }

  /**
   * Returns whether the signature, the nonce and the funds of an order with a quote are valid. One
   * {@code eth_call} shows that, because the order reaches the mailbox only after these checks.
   */
  boolean isValid(AuthorizedOrder order, XtQuote quote) {
    var gas = quote.calls().getFirst().gas().limit();
    return nodes.reachesMailbox(
        order.chainId(), order.contracts().orders(), order.execution(), gas);
  }

  /** Records that the xT of a caller's order has ended without a commit. */
  void failed(String caller) {
    lastFailures.put(caller, clock.instant());
  }

  private boolean isDistrusted(String caller) {
    var last = lastFailures.getIfPresent(caller);
    return last != null && clock.instant().isBefore(last.plus(DISTRUST));
  }
}
