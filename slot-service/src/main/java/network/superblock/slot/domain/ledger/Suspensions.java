package network.superblock.slot.domain.ledger;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.RollupLedger;
import org.pcollections.TreePMap;

/**
 * The suspended rollup pairs, which run no xTs together and whose mailbox roots are not compared.
 *
 * @param pairs maps each pair to its members that have reset their roots since the suspension
 */
public record Suspensions(TreePMap<ChainPair, SortedSet<ChainId>> pairs) {

  /** Returns true if xTs are suspended between any two of the chains. */
  public boolean isAnyAmong(Collection<ChainId> chains) {
    return !pairs.isEmpty() && ChainPair.among(chains).stream().anyMatch(pairs::containsKey);
  }

  boolean contains(ChainId one, ChainId other) {
    return !one.equals(other) && pairs.containsKey(ChainPair.of(one, other));
  }

  /**
   * Suspends xTs between each given pair of rollups. To resume, both must reset their mailbox
   * roots; earlier resets no longer count, because the roots have changed since.
   */
  Suspensions with(Collection<ChainPair> suspended) {
    var next = pairs;
    for (var pair : suspended) {
      next = next.plus(pair, Collections.emptySortedSet());
    }
    return new Suspensions(next);
  }

  /** Suspends xTs between each given pair of rollups, unless they are already suspended. */
  Suspensions withNew(Collection<ChainPair> suspended) {
    return with(suspended.stream().filter(pair -> !pairs.containsKey(pair)).toList());
  }

  /**
   * Records that a rollup has reset its mailbox roots for a peer. xTs between the two are suspended
   * until the peer resets its roots too.
   */
  Suspensions reset(ChainId chain, ChainId peer) {
    var pair = ChainPair.of(chain, peer);
    var reset = new TreeSet<>(pairs.getOrDefault(pair, Collections.emptySortedSet()));
    reset.add(chain);
    return new Suspensions(pairs.plus(pair, Collections.unmodifiableSortedSet(reset)));
  }

  /**
   * Returns true if two rollups need a superblock before xTs between them can resume: both have
   * reset their mailbox roots, but at least one reset has not settled.
   */
  boolean needsSuperblock(Map<ChainId, RollupLedger> rollups) {
    return resetOnBothSides().anyMatch(pair -> !areRootsSettled(pair, rollups));
  }

  /**
   * Allows xTs again between two suspended rollups once both have reset their mailbox roots and
   * settled with matching roots. An unsettled reset is not enough, because either rollup may be
   * left out of the next superblock.
   */
  Suspensions resumed(Map<ChainId, RollupLedger> rollups, Collection<CommittedBundle> unsettled) {
    var resumed =
        resetOnBothSides()
            .filter(pair -> areRootsSettled(pair, rollups))
            .filter(pair ->
                mayResume(
                    pair,
                    requireNonNull(rollups.get(pair.first())),
                    requireNonNull(rollups.get(pair.second()))))
            .filter(pair ->
                unsettled.stream()
                    .noneMatch(xt ->
                        xt.participants().contains(pair.first())
                            && xt.participants().contains(pair.second())))
            .toList();
    return new Suspensions(pairs.minusAll(resumed));
  }

  private Stream<ChainPair> resetOnBothSides() {
    return pairs.entrySet().stream()
        .filter(each -> each.getValue().size() == 2)
        .map(Map.Entry::getKey);
  }

  /**
   * Returns true if two rollups' settled mailbox roots match, and neither must include xTs again
   * after a reorg. Including an xT again would change the roots, even if it has already settled.
   */
  private static boolean mayResume(ChainPair pair, RollupLedger first, RollupLedger second) {
    return first.rewinds().lost().isEmpty()
        && second.rewinds().lost().isEmpty()
        && first
            .settled()
            .mailbox()
            .towards(pair.second())
            .mirrors(second.settled().mailbox().towards(pair.first()));
  }

  private static boolean areRootsSettled(ChainPair pair, Map<ChainId, RollupLedger> rollups) {
    return areRootsSettled(requireNonNull(rollups.get(pair.first())), pair.second())
        && areRootsSettled(requireNonNull(rollups.get(pair.second())), pair.first());
  }

  private static boolean areRootsSettled(RollupLedger rollup, ChainId peer) {
    var settled = rollup.settled().mailbox().towards(peer);
    return rollup.accepted().values().stream()
        .allMatch(head -> head.mailbox().pairs().getOrDefault(peer, settled).equals(settled));
  }
}
