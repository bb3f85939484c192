package network.superblock.slot.domain.ledger;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.Rewinds;
import network.superblock.protocol.message.settlement.RollupLedger;

/**
 * Applies the block store's verdicts to the settlement ledger. Tolerates duplicates, such as when a
 * new leader replays the open slot's verdicts.
 */
public final class LedgerVerdicts {
  /**
   * The most reorged-out xTs to track across all rollups, so that the publisher's settlement state
   * fits into one Kafka record.
   */
  private static final int MAX_LOST_XTS = 2 * Rewinds.MAX_LOST_XTS;

  private LedgerVerdicts() {}

  /**
   * Records that the block store has accepted a block. Ignores the block if its rollup has left the
   * network and has no committed xTs left to include.
   */
  public static LedgerState accepted(LedgerState ledger, BlockVerdict.Accepted block) {
    var chain = block.chain();
    var rollup = ledger.rollups().get(chain);
    if (rollup == null || !ledger.takesPart(chain) || block.rewinds() < rollup.rewinds().count()) {
      return ledger;
    }
    var next = ledger.with(chain, RollupLedgers.accepting(rollup, block, ledger.closed()));
    // Apply the block's changes to mailbox roots even if the block has already settled. A new
    // leader learns of settlements before it replays verdicts, so this verdict may still be new to
    // it.
    var number = block.head().number();
    if (block.pairs().equals(PairChanges.NONE)
        || (!rollup.accepted().isEmpty() && number.compareTo(rollup.head().number()) <= 0)) {
      return next;
    }
    var suspensions = ledger.suspensions().with(pairsOf(ledger, chain, block.pairs().disturbed()));
    for (var peer : peersOf(ledger, chain, block.pairs().reset())) {
      // Resetting a mailbox's roots suspends xTs with the peer rollup until the peer resets too.
      // Skip that if the roots were already zero, so that a repeated reset does not suspend the
      // pair again.
      if (suspensions.contains(chain, peer)
          || !block.xts().isEmpty()
          || !RollupLedgers.rootsTowards(rollup, peer).equals(PairRoots.NONE)) {
        suspensions = suspensions.reset(chain, peer);
      }
    }
    return next.with(suspensions);
  }

  /**
   * Applies a rollup's reorg: its head moves back, and it must include the dropped xTs again.
   *
   * @param open the slot that currently accepts xTs
   */
  public static LedgerState rewound(LedgerState ledger, BlockVerdict.Rewound verdict, Slot open) {
    var chain = verdict.chain();
    var rollup = ledger.rollups().get(chain);
    if (rollup == null
        || rollup.membership() == RollupLedger.Membership.RETIRED
        || verdict.rewinds() <= rollup.rewinds().count()) {
      return ledger;
    }
    var lost = verdict.lost();
    var listed =
        ledger.rollups().values().stream().mapToInt(each -> countXts(each.rewinds().lost())).sum();
    // If there are too many reorged-out xTs to track, record only this reorg's last bundle. Bundles
    // are restored in order, so waiting for the last one also waits for all the others.
    if (!lost.isEmpty() && listed + countXts(lost) > MAX_LOST_XTS) {
      lost = lost.tailMap(lost.lastKey());
    }
    return ledger
        .with(chain, RollupLedgers.rewound(rollup, verdict, lost, open))
        .with(ledger.suspensions().with(pairsOf(ledger, chain, verdict.disturbed())));
  }

  /**
   * Handles committed xTs that one rollup will never execute. Excludes them from future
   * superblocks, and suspends new xTs between the rollups that took part in them.
   */
  public static LedgerState broken(LedgerState ledger, BlockVerdict.Broken verdict) {
    var rollup = ledger.rollups().get(verdict.chain());
    if (rollup == null) {
      return ledger;
    }
    var instance = verdict.instance();
    var unsettled = ledger.unsettled();
    var bundle = unsettled.get(instance);
    if (bundle != null) {
      var broken = new TreeSet<>(bundle.broken());
      verdict.xts().forEach(each -> broken.add(each.xt()));
      unsettled =
          unsettled.plus(
              instance, new CommittedBundle(bundle.ids(), bundle.participants(), broken));
    }
    var next = verdict.isWhole() ? RollupLedgers.withoutOutstanding(rollup, instance) : rollup;
    return ledger
        .with(ledger.rollups().plus(verdict.chain(), next), unsettled)
        .with(ledger.suspensions().with(ChainPair.among(verdict.participants())));
  }

  /**
   * Prepares the settlement state for the next slot: prunes xTs that can never complete, and
   * updates the pairs of rollups between which xTs are suspended.
   */
  public static LedgerState prepareNextSlot(LedgerState ledger, int maxMissedSeals) {
    var next = withoutEndlessRewinds(withoutBroken(ledger), maxMissedSeals);
    return next.with(next.suspensions().resumed(next.rollups(), next.unsettled().values()));
  }

  /**
   * Stops tracking committed xTs that one rollup will never execute, once no other rollup still has
   * to include them.
   */
  private static LedgerState withoutBroken(LedgerState ledger) {
    var unsettled = ledger.unsettled();
    for (var each : ledger.unsettled().entrySet()) {
      var instance = each.getKey();
      var bundle = each.getValue();
      if (!bundle.broken().isEmpty()
          && bundle.participants().stream()
              .map(ledger.rollups()::get)
              .noneMatch(rollup -> rollup != null && rollup.outstanding().containsKey(instance))) {
        var rest = bundle.unbroken();
        unsettled =
            rest.isEmpty()
                ? unsettled.minus(instance)
                : unsettled.plus(instance, rest.orElseThrow());
      }
    }
    return ledger.with(ledger.rollups(), unsettled);
  }

  /**
   * Finds rollups that have repeatedly failed to settle and have just reorged again, and suspends
   * xTs between each and the rollups with which it shares unsettled xTs. Otherwise one rollup's
   * repeated reorgs could keep the others from settling forever.
   */
  private static LedgerState withoutEndlessRewinds(LedgerState ledger, int maxMissedSeals) {
    var pairs = new TreeSet<ChainPair>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.missedSeals() >= maxMissedSeals
              && rollup.rewinds().last().equals(ledger.sealed())) {
            pairs.addAll(ledger.unsettledPairsOf(Set.of(chain), ledger.unsettled().values()));
          }
        });
    return ledger.with(ledger.suspensions().withNew(pairs));
  }

  private static int countXts(SortedMap<InstanceId, LostBundle> lost) {
    return lost.values().stream().mapToInt(each -> each.xts().size()).sum();
  }

  /** Filters a mailbox's peers to other known rollups, since a mailbox accepts any chain id. */
  private static List<ChainId> peersOf(
      LedgerState ledger, ChainId chain, Collection<ChainId> named) {
    return named.stream()
        .filter(peer -> !peer.equals(chain) && ledger.rollups().containsKey(peer))
        .toList();
  }

  private static List<ChainPair> pairsOf(
      LedgerState ledger, ChainId chain, Collection<ChainId> named) {
    return peersOf(ledger, chain, named).stream().map(peer -> ChainPair.of(chain, peer)).toList();
  }
}
