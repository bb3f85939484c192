package network.superblock.service.binding;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import network.superblock.ethereum.Address;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.message.XtRequest;
import org.jspecify.annotations.Nullable;

/**
 * Caches the binding checks of recent xTs, so that a process recovers each signature once even if
 * an xT appears in several attempts, blocks and rollups. Thread-safe.
 */
public final class BindingCache {

  /** How many binding checks are cached: over ten seconds of xTs at full load, in a few MB. */
  private static final int CAPACITY = 16_384;

  private final NetworkId network;
  // Evicts the oldest binding check first. A Caffeine cache evicts by frequency of use, so it would
  // keep old xTs and drop new ones.
  private final SequencedMap<XtId, CachedCheck> checks = new LinkedHashMap<>();

  public BindingCache(NetworkId network) {
    this.network = network;
  }

  /**
   * Returns a function that validates an xT's binding for one rollup, given that rollup's mailbox
   * and router addresses. The function reuses this cache's results.
   */
  public BindingSource forRollup(Address mailbox, Address router) {
    return (xt, chain) -> LegBinding.of(check(xt), chain, mailbox, router);
  }

  private BindingCheck check(XtRequest xt) {
    var id = xt.id();
    CachedCheck cached;
    synchronized (checks) {
      cached = checks.computeIfAbsent(id, _ -> new CachedCheck());
      if (checks.size() > CAPACITY) {
        checks.pollFirstEntry();
      }
    }
    return cached.check(network, xt);
  }

  /** A cache entry with its own lock, so that one xT's signature recovery blocks no other xT. */
  private static final class CachedCheck {

    private @Nullable BindingCheck result;

    synchronized BindingCheck check(NetworkId network, XtRequest xt) {
      if (result == null) {
        result = withoutTransactions(BindingCheck.of(network, xt));
      }
      return result;
    }
  }

  /**
   * Removes the transactions from the result of a binding check before it is cached. They may take
   * 128 KiB, and no user of the cache needs them.
   */
  private static BindingCheck withoutTransactions(BindingCheck check) {
    if (!(check instanceof BindingCheck.Bound(var binding, var legs, var home))) {
      return check;
    }
    return new BindingCheck.Bound(
        binding,
        legs.stream()
            .map(leg -> new BindingCheck.BoundLeg(leg.chain(), leg.mailbox(), List.of()))
            .toList(),
        home);
  }
}
