package network.superblock.protocol.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;

/**
 * Tracks open offers and spreads them over the chains, so that xTs for busy chains do not crowd out
 * the others. See docs/policy/credit.md, "Newcomers".
 */
public final class OfferWindow {

  /** A waiting xT that may run in the slot. */
  public record WaitingXt(
      XtId id,
      long rank,
      SortedSet<ChainId> chains,
      Instant queuedAt,
      boolean covered,
      CallerName caller) {

    /** Orders by rank, then by id. */
    public static final Comparator<WaitingXt> BY_RANK =
        Comparator.comparingLong(WaitingXt::rank).thenComparing(WaitingXt::id);

    public WaitingXt {
      chains = Collections.unmodifiableSortedSet(new TreeSet<>(chains));
    }
  }

  private final OfferRules rules;
  private final Map<XtId, SortedSet<ChainId>> openOffers = new TreeMap<>();
  private final Map<ChainId, Integer> load = new TreeMap<>();

  /** Creates an empty window, which only one thread may use. */
  public OfferWindow(OfferRules rules) {
    this.rules = rules;
  }

  public void add(XtId xt, SortedSet<ChainId> chains) {
    if (openOffers.putIfAbsent(xt, chains) == null) {
      chains.forEach(chain -> load.merge(chain, 1, Integer::sum));
    }
  }

  /** Removes an offer, if the window has it. */
  public void remove(XtId xt) {
    var chains = openOffers.remove(xt);
    if (chains != null) {
      chains.forEach(chain -> load.merge(chain, -1, Integer::sum));
    }
  }

  /** Returns the chains that have room for one more offer; none when the window is full. */
  public SortedSet<ChainId> withRoom(Collection<ChainId> chains) {
    var open = new TreeSet<ChainId>();
    if (openOffers.size() < rules.maxOffers()) {
      for (var chain : chains) {
        if (loadOf(chain) < rules.maxPerChain()) {
          open.add(chain);
        }
      }
    }
    return open;
  }

  /** Adds the candidates that fit, best rank first, and returns them. */
  public List<WaitingXt> fill(Collection<WaitingXt> candidates, Instant now) {
    var ordered = new TreeSet<>(WaitingXt.BY_RANK);
    ordered.addAll(candidates);
    var chosen = new ArrayList<WaitingXt>();
    var reserved = new TreeSet<ChainId>();
    for (var candidate : ordered) {
      if (openOffers.size() >= rules.maxOffers()) {
        break;
      }
      if (openOffers.containsKey(candidate.id())) {
        continue;
      }
      if (hasRoom(candidate, reserved)) {
        add(candidate.id(), candidate.chains());
        chosen.add(candidate);
      } else if (isReserving(candidate, now)) {
        reserved.addAll(candidate.chains());
      }
    }
    return List.copyOf(chosen);
  }

  private boolean hasRoom(WaitingXt candidate, SortedSet<ChainId> reserved) {
    return candidate.chains().stream()
        .allMatch(chain -> !reserved.contains(chain) && loadOf(chain) < rules.maxPerChain());
  }

  /**
   * Whether an xT has waited long enough to reserve its chains. Otherwise an xT with many chains
   * could starve.
   */
  private boolean isReserving(WaitingXt candidate, Instant now) {
    return !now.isBefore(candidate.queuedAt().plus(rules.reserveAfter()));
  }

  private int loadOf(ChainId chain) {
    return load.getOrDefault(chain, 0);
  }
}
