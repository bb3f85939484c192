package network.superblock.slot.domain.ledger;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.superblock.Superblock;

/**
 * Chooses the rollup blocks for a slot's superblock: accepted blocks that contain all xTs committed
 * up to that slot, and no later ones. See docs/spec/publisher.md, "The settlement cut".
 */
public final class SettlementCut {

  private SettlementCut() {}

  /**
   * Closes the last sealed slot: chooses the blocks to settle, and builds a superblock if due.
   *
   * @param settleAfter the number of slots after which a superblock is built even without xTs
   * @param maxMissedSeals how many slots a rollup may take to include a committed xT before its
   *     partners settle without it
   */
  public static SlotClosed close(LedgerState ledger, long settleAfter, int maxMissedSeals) {
    var slot = ledger.sealed();
    var due = new TreeMap<InstanceId, CommittedBundle>();
    ledger
        .unsettled()
        .forEach((instance, xt) -> {
          if (!instance.slot().isAfter(slot)) {
            xt.unbroken().ifPresent(rest -> due.put(instance, rest));
          }
        });
    var apart =
        ledger.with(ledger.suspensions().withNew(pairsOfAbsent(ledger, due, maxMissedSeals)));
    var leftOut = leaveOut(apart, due);
    return new SlotClosed(slot, outcome(apart, due, leftOut, settleAfter), leftOut);
  }

  /**
   * Lists the rollup pairs whose mailbox roots need not match in this superblock, because one of
   * the two has not included their shared xTs in time. See docs/spec/publisher.md, "Absent
   * rollups".
   */
  private static SortedSet<ChainPair> pairsOfAbsent(
      LedgerState ledger, SortedMap<InstanceId, CommittedBundle> due, int maxMissedSeals) {
    var absent = new TreeSet<ChainId>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.missedSeals() >= maxMissedSeals
              && RollupLedgers.owes(rollup, ledger.sealed())) {
            absent.add(chain);
          }
        });
    return ledger.unsettledPairsOf(absent, due.values());
  }

  /**
   * Returns the rollups excluded from this superblock: those that have not delivered a required
   * block and, transitively, all that share an unsettled xT with them. Two rollups between which
   * xTs are suspended do not exclude each other.
   *
   * @param due the xTs to settle; this method removes those that cannot settle
   */
  private static SortedSet<ChainId> leaveOut(
      LedgerState ledger, SortedMap<InstanceId, CommittedBundle> due) {
    var leftOut = new TreeSet<ChainId>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (RollupLedgers.blocksSettlement(rollup, ledger.sealed())) {
            leftOut.add(chain);
          }
        });
    var groups = ledger.groupsOf(due.values());
    var unvisited = new ArrayDeque<>(leftOut);
    while (!unvisited.isEmpty()) {
      var chain = unvisited.remove();
      for (var group : groups) {
        if (group.contains(chain)) {
          group.stream()
              .filter(peer -> !ledger.suspensions().contains(chain, peer))
              .forEach(peer -> {
                if (leftOut.add(peer)) {
                  unvisited.add(peer);
                }
              });
        }
      }
    }
    due.values().removeIf(xt -> !Collections.disjoint(leftOut, xt.participants()));
    return leftOut;
  }

  private static Outcome outcome(
      LedgerState ledger,
      SortedMap<InstanceId, CommittedBundle> xts,
      SortedSet<ChainId> leftOut,
      long settleAfter) {
    // A new superblock cannot extend superblocks that are void.
    if (ledger.superblocks() instanceof LedgerState.Superblocks.Voided) {
      return new Outcome.NothingToSettle();
    }
    var slot = ledger.sealed();
    var reverted = ledger.rollBacks().reverted();
    var isDue =
        slot.value() - ledger.built().value() >= settleAfter
            || ledger.suspensions().needsSuperblock(ledger.rollups())
            || (!reverted.isEmpty() && Collections.disjoint(reverted, leftOut));
    if (xts.isEmpty() && !isDue) {
      return new Outcome.NothingToSettle();
    }
    var heads = new TreeMap<ChainId, ChainHead>();
    var blocks = new TreeMap<ChainId, BlockRef>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (!leftOut.contains(chain)) {
            RollupLedgers.settlementPoint(rollup, slot)
                .ifPresent(head -> {
                  heads.put(chain, head);
                  blocks.put(chain, head.ref());
                });
          }
        });
    if (heads.isEmpty()) {
      return new Outcome.NothingToSettle();
    }
    var ids = CommittedBundle.idsOf(xts);
    var superblock = new Superblock(ledger.number().next(), slot, ledger.hash(), blocks, ids);
    return new Outcome.Built(
        superblock.number(),
        superblock.hash(),
        ledger.hash(),
        heads,
        xts,
        suspended(ledger, heads));
  }

  /**
   * Lists the rollup pairs whose mailbox roots need not match in this superblock: pairs between
   * which xTs are suspended, and pairs whose roots differ after a reorg or rollback. The latter are
   * exempt so that their mismatch does not stop all other rollups from settling.
   */
  private static SortedSet<ChainPair> suspended(
      LedgerState ledger, SortedMap<ChainId, ChainHead> moved) {
    var suspended = new TreeSet<>(ledger.suspensions().pairs().keySet());
    var heads = new TreeMap<ChainId, ChainHead>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.membership() != RollupLedger.Membership.RETIRED) {
            heads.put(chain, moved.getOrDefault(chain, rollup.settled()));
          }
        });
    heads.forEach((chain, head) ->
        head.mailbox()
            .pairs()
            .forEach((peer, roots) -> {
              var other = heads.get(peer);
              if (other != null
                  && !roots.mirrors(other.mailbox().towards(chain))
                  && (wentBack(ledger, chain) || wentBack(ledger, peer))) {
                suspended.add(ChainPair.of(chain, peer));
              }
            }));
    return suspended;
  }

  private static boolean wentBack(LedgerState ledger, ChainId chain) {
    return ledger.rollBacks().onL1() > 0
        || Objects.requireNonNull(ledger.rollups().get(chain)).rewinds().count() > 0;
  }
}
