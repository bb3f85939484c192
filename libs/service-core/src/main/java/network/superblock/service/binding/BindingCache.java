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
 * Remembers the checks of the latest xTs, so that a process recovers each signature once although
 * it meets an xT in several attempts, blocks and rollups. Safe for many threads.
 */
public final class BindingCache {

  /** This holds the xTs of over ten seconds at full load, in a few megabytes. */
  private static final int CAPACITY = 16_384;

  private final NetworkId network;
  // A full Caffeine cache would turn new xTs away in favour of old ones that it has met more often.
  private final SequencedMap<XtId, CachedCheck> checks = new LinkedHashMap<>();

  public BindingCache(NetworkId network) {
    this.network = network;
  }

  /** Returns the source for a rollup whose mailbox and router have these addresses. */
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

  /** Has its own lock, so that one xT's recovery does not hold up the other xTs. */
  private static final class CachedCheck {

    private @Nullable BindingCheck result;

    synchronized BindingCheck check(NetworkId network, XtRequest xt) {
      if (result == null) {
        result = withoutTransactions(BindingCheck.of(network, xt));
      }
      return result;
    }
  }

  /** Drops the transactions from a check. They may take 128 KiB, and no caller needs them. */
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
