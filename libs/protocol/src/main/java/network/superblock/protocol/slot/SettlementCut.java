package network.superblock.protocol.slot;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.CommittedBundle;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.superblock.Superblock;

/**
 * Chooses what settles when a slot closes: the accepted blocks with all xTs decided before its
 * seal, and with none decided later. See docs/protocol.md, "The settlement cut".
 */
final class SettlementCut {

  private SettlementCut() {}

  /**
   * Closes the last sealed slot.
   *
   * @param settleAfter how many slots after the last superblock one is built without an xT
   */
  static SlotClosed close(LedgerState ledger, long settleAfter) {
    var slot = ledger.sealed();
    var due = new TreeMap<InstanceId, CommittedBundle>();
    ledger
        .unsettled()
        .forEach((instance, xt) -> {
          if (!instance.slot().isAfter(slot)) {
            due.put(instance, xt);
          }
        });
    var leftOut = leaveOut(ledger, due);
    return new SlotClosed(slot, outcome(ledger, due, leftOut, settleAfter), leftOut);
  }

  /**
   * Leaves out the rollups that owe a block, and with each of them all that share an unsettled xT.
   *
   * @param due the xTs to settle; this method removes those that cannot
   */
  private static SortedSet<ChainId> leaveOut(
      LedgerState ledger, SortedMap<InstanceId, CommittedBundle> due) {
    var leftOut = new TreeSet<ChainId>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (RollupLedgers.owes(rollup, ledger.sealed())) {
            leftOut.add(chain);
          }
        });
    boolean grows;
    do {
      grows = false;
      for (var xts = due.values().iterator(); xts.hasNext(); ) {
        var chains = xts.next().participants();
        if (Collections.disjoint(leftOut, chains)) {
          continue;
        }
        leftOut.addAll(chains);
        xts.remove();
        grows = true;
      }
    } while (grows);
    return leftOut;
  }

  private static Outcome outcome(
      LedgerState ledger,
      SortedMap<InstanceId, CommittedBundle> xts,
      SortedSet<ChainId> leftOut,
      long settleAfter) {
    // No superblock can be built on void ones.
    if (!(ledger.superblocks() instanceof LedgerState.Superblocks.Valid)) {
      return new Outcome.NothingToSettle();
    }
    var slot = ledger.sealed();
    var isDue = slot.value() - ledger.built().value() >= settleAfter;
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
    return new Outcome.Built(superblock.number(), superblock.hash(), ledger.hash(), heads, xts);
  }
}
