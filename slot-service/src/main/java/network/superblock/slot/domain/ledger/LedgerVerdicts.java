package network.superblock.slot.domain.ledger;

import java.util.Collection;
import java.util.List;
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
 * Applies the block store's verdicts to the ledger. A verdict may come twice, and a new leader
 * reads those of the open slot again.
 */
public final class LedgerVerdicts {
  /** The ledger lists at most this many lost xTs of all rollups, so that it fits into a record. */
  private static final int MAX_LOST_XTS = 2 * Rewinds.MAX_LOST_XTS;

  private LedgerVerdicts() {}

  /** Notes an accepted block. It ignores a rollup that has left and owes nothing. */
  public static LedgerState accepted(LedgerState ledger, BlockVerdict.Accepted block) {
    var chain = block.chain();
    var rollup = ledger.rollups().get(chain);
    if (rollup == null
        || !LedgerState.takesPart(rollup)
        || block.rewinds() < rollup.rewinds().count()) {
      return ledger;
    }
    var next = ledger.with(chain, RollupLedgers.accepting(rollup, block, ledger.closed()));
    // A new leader knows from the log that a block has settled before it reads the block's verdict.
    var number = block.head().number();
    if (block.pairs().equals(PairChanges.NONE)
        || (!rollup.accepted().isEmpty() && number.compareTo(rollup.head().number()) <= 0)) {
      return next;
    }
    var suspensions = ledger.suspensions().with(pairsOf(ledger, chain, block.pairs().disturbed()));
    for (var peer : peersOf(ledger, chain, block.pairs().reset())) {
      // A repeated command finds nothing to reset, and must not stop a pair that has just resumed.
      if (suspensions.contains(chain, peer)
          || !block.xts().isEmpty()
          || !RollupLedgers.rootsTowards(rollup, peer).equals(PairRoots.NONE)) {
        suspensions = suspensions.reset(chain, peer);
      }
    }
    return next.with(suspensions);
  }

  /**
   * Moves the rollup back, and makes its lost xTs outstanding again.
   *
   * @param open the slot in which xTs start now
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
    // The last bundle alone keeps the rollup out of settlement, because they come back in order.
    if (!lost.isEmpty() && listed + countXts(lost) > MAX_LOST_XTS) {
      lost = lost.tailMap(lost.lastKey());
    }
    return ledger
        .with(chain, RollupLedgers.rewound(rollup, verdict, lost, open))
        .with(ledger.suspensions().with(pairsOf(ledger, chain, verdict.disturbed())));
  }

  /**
   * Suspends the pairs of broken xTs. No superblock will hold those xTs, unless one does already.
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
    var next = verdict.isWhole() ? RollupLedgers.excused(rollup, instance) : rollup;
    return ledger
        .with(ledger.rollups().plus(verdict.chain(), next), unsettled)
        .with(ledger.suspensions().with(ChainPair.among(verdict.participants())));
  }

  /** Prepares the ledger for the next slot: it ends what has come to an end, and resumes pairs. */
  public static LedgerState reviewed(LedgerState ledger, int patience) {
    var next = withoutEndlessRewinds(withoutBroken(ledger), patience);
    return next.with(next.suspensions().resumed(next.rollups(), next.unsettled().values()));
  }

  /** Forgets the broken xTs that no rollup owes any more. */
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
   * Suspends the pairs of the unsettled xTs of each rollup that is overdue and still rewinds.
   * Otherwise it could keep its partners from settling for ever, although it puts every xT back.
   */
  private static LedgerState withoutEndlessRewinds(LedgerState ledger, int patience) {
    var pairs = new TreeSet<ChainPair>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.missedSeals() >= patience && rollup.rewinds().last().equals(ledger.sealed())) {
            ledger.unsettled().values().stream()
                .filter(xt -> xt.participants().contains(chain))
                .forEach(xt -> pairs.addAll(pairsOf(ledger, chain, xt.participants())));
          }
        });
    return ledger.with(ledger.suspensions().withNew(pairs));
  }

  private static int countXts(SortedMap<InstanceId, LostBundle> lost) {
    return lost.values().stream().mapToInt(each -> each.xts().size()).sum();
  }

  /**
   * Keeps the named chains that are other rollups of the ledger, because a mailbox may name any
   * number as a peer.
   */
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
