package network.superblock.relayer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtQuote.QuotedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBinding;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the quotes of gas estimates for wallets, which cannot send a quote along. A quote replaces
 * the simulation of one transaction from the same caller, with exactly the estimated call.
 * Thread-safe.
 */
final class RecentEstimates {

  /**
   * How long an estimate stands in for a simulation. An xT takes about as long to commit, so such a
   * transaction is hardly more likely to fail than one that was simulated again.
   */
  static final Duration LIFETIME = Duration.ofSeconds(3);

  private static final int MAX_ESTIMATES = 10_000;

  private record Key(
      String caller, ChainId chain, Address from, @Nullable Address to, Wei value, Hash32 data) {

    static Key of(String caller, ChainId chain, UnsignedCall call) {
      var data = Keccak256.hash(call.input());
      return new Key(caller, chain, call.from(), call.to(), call.wei(), data);
    }
  }

  private record Estimate(XtQuote quote, long gas, Instant at) {}

  private final Cache<Key, Estimate> estimates =
      Caffeine.newBuilder().maximumSize(MAX_ESTIMATES).build();

  /** The sponsor's own call before a sponsored transaction. No user can influence its gas. */
  private final Map<ChainId, QuotedCall> openings = new ConcurrentHashMap<>();

  private final InstantSource clock;

  RecentEstimates(InstantSource clock) {
    this.clock = clock;
  }

  /** Keeps the quote of a call, and the gas limit that its wallet was told to use. */
  void add(String caller, UnsignedCall call, XtQuote quote, long gas) {
    estimates.put(Key.of(caller, quote.chainId(), call), new Estimate(quote, gas, clock.instant()));
  }

  /** Learns the gas of the sponsor's own call from the quote of a whole sponsored xT. */
  void addOpening(XtQuote quote) {
    openings.put(quote.chainId(), quote.calls().getFirst());
  }

  /**
   * Removes a call's estimate, and returns a quote for the xT around that call. Returns empty
   * unless the estimate is recent, and the call has at least the estimated gas.
   */
  Optional<XtQuote> take(String caller, ChainId chain, UnsignedCall call) {
    var estimate = estimates.asMap().remove(Key.of(caller, chain, call));
    var opening = openings.get(chain);
    if (estimate == null
        || opening == null
        || call.gas() == null
        || call.gas() - XtBinding.ENTRY_GAS < estimate.gas()
        || clock.instant().isAfter(estimate.at().plus(LIFETIME))) {
      return Optional.empty();
    }
    var quote = estimate.quote();
    var calls = List.of(opening, quote.calls().getLast());
    return Optional.of(new XtQuote(chain, calls, quote.inbox(), quote.addedLegs()));
  }
}
