package network.superblock.relayer.sponsored;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Instant;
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
import network.superblock.relayer.domain.relay.SkipRule;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the quotes of gas estimates for wallets, which cannot send a quote along. {@link SkipRule}
 * decides whether one replaces a simulation. Thread-safe.
 */
final class RecentEstimates {

  private static final int MAX_ESTIMATES = 10_000;

  private record Key(
      String caller, ChainId chain, Address from, @Nullable Address to, Wei value, Hash32 data) {

    static Key of(String caller, ChainId chain, UnsignedCall call) {
      var data = Keccak256.hash(call.input());
      return new Key(caller, chain, call.from(), call.to(), call.wei(), data);
    }
  }

  /**
   * The result of a wallet's request for a gas limit.
   *
   * @param gas the limit that the wallet was told to use
   */
  record Estimate(XtQuote quote, long gas, Instant at) {}

  private final Cache<Key, Estimate> estimates =
      Caffeine.newBuilder().maximumSize(MAX_ESTIMATES).build();

  /** The sponsor's own call before a sponsored transaction. No user can influence its gas. */
  private final Map<ChainId, QuotedCall> openings = new ConcurrentHashMap<>();

  void add(String caller, UnsignedCall call, Estimate estimate) {
    estimates.put(Key.of(caller, estimate.quote().chainId(), call), estimate);
  }

  /** Learns the gas of the sponsor's own call from the quote of a whole sponsored xT. */
  void addOpening(XtQuote quote) {
    openings.put(quote.chainId(), quote.calls().getFirst());
  }

  /**
   * Removes the estimate of exactly this call, and returns it with a quote for the xT around that
   * call. Returns empty if the call has less than the estimated gas.
   */
  Optional<Estimate> take(String caller, ChainId chain, UnsignedCall call) {
    var estimate = estimates.asMap().remove(Key.of(caller, chain, call));
    var opening = openings.get(chain);
    if (estimate == null
        || opening == null
        || call.gas() == null
        || call.gas() - XtBinding.ENTRY_GAS < estimate.gas()) {
      return Optional.empty();
    }
    var own = estimate.quote();
    var whole =
        new XtQuote(chain, List.of(opening, own.calls().getLast()), own.inbox(), own.addedLegs());
    return Optional.of(new Estimate(whole, estimate.gas(), estimate.at()));
  }
}
