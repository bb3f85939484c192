package network.superblock.blockstore.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Step;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;

/** Drops the blocks that an OP rollup has abandoned, and requeues their xTs for inclusion. */
final class ChainRewinder {
  private ChainRewinder() {}

  static Step<ChainState, ChainEffect> rewind(
      ChainState.Known chain, RewindReport report, RewindHistory history) {
    // Ignore a rewind report that was already applied. The exception is when the sequencer has
    // resent the dropped block since then: that block must be removed from the validation queue.
    if (history.isRepeated() && !isWaiting(chain, report.dropped())) {
      return Step.to(chain);
    }
    var common = report.common();
    var base = RewindHistory.Query.of(chain, report).base();
    var rest = chain.waitingFor(waitingUpTo(chain, common.number()));
    var effects = new ArrayList<ChainEffect>();
    // A rewind never drops finalized blocks, even if the report asks for it. An honest sequencer
    // can send such a report, if op-node left a fork but later returned to it and finalized it.
    var isTooDeep = !base.equals(common.number());
    // Detect a replay of old rewind reports after a database restore. Such a report is not an
    // error, even if it reaches below the block that is finalized by now.
    var isReplay = chain.rewinds() > 0 && chain.head().number().equals(chain.since());
    if (isTooDeep && !isReplay) {
      effects.add(refusal(report, BlockFault.BELOW_FINALIZED, "block " + base + " is finalized"));
    }
    if (base.compareTo(chain.head().number()) >= 0) {
      return new Step<>(rest, effects);
    }
    var head = history.base().filter(each -> isTooDeep || each.hash().equals(common.hash()));
    if (head.isEmpty()) {
      effects.add(refusal(report, BlockFault.INVALID_REWIND, "the store does not have the block"));
      return new Step<>(chain, effects);
    }
    return new Step<>(rest, effects).then(known -> drop(known, head.orElseThrow(), history));
  }

  private static boolean isWaiting(ChainState chain, Hash32 block) {
    return chain.waiting().stream()
        .anyMatch(
            sent -> sent instanceof ChainInput.BlockSent && sent.block().hash().equals(block));
  }

  private static Step<ChainState, ChainEffect> drop(
      ChainState.Known chain, ChainHead base, RewindHistory history) {
    var owed = new TreeMap<InstanceId, BundleProgress>();
    var lost = new TreeMap<InstanceId, LostBundle>();
    var disturbed = new TreeSet<ChainId>();
    for (var placement : history.placements()) {
      owed.putAll(placement.xts());
      placement
          .xts()
          .forEach((instance, xts) ->
              lost.put(instance, new LostBundle(placement.block(), xts.bundle().ids())));
      disturbed.addAll(placement.reset());
    }
    var now = chain.head().mailbox();
    if (!history.isComplete()) {
      disturbed.addAll(now.pairs().keySet());
    }
    // List every peer rollup's mailbox roots in the rewind's verdict, even those that are zero
    // again. Readers of the verdict update only the peers that it lists.
    var before = history.placements().isEmpty() ? now : history.placements().getFirst().before();
    var roots = new TreeMap<>(now.pairs());
    roots.replaceAll((peer, _) -> before.towards(peer));
    var head = base.with(new MailboxRoots(roots));
    var after = chain.rewoundTo(head, owed);
    return Step.to(
        after,
        new ChainEffect.Announce(
            new BlockVerdict.Rewound(chain.chain(), head, after.rewinds(), lost, disturbed)));
  }

  /**
   * Returns the blocks that stay queued for validation after a rewind: those up to the common
   * ancestor, and all candidate blocks. Rejecting a stale candidate block aborts its bundle at
   * once, whereas dropping it would leave the vote to time out.
   */
  static List<ChainInput.Sent> waitingUpTo(ChainState chain, BlockNumber common) {
    return chain.waiting().stream()
        .filter(sent ->
            sent instanceof ChainInput.CandidateSent
                || sent.block().number().compareTo(common) <= 0)
        .toList();
  }

  static ChainEffect refusal(RewindReport report, BlockFault fault, String detail) {
    return new ChainEffect.Announce(
        new BlockVerdict.Rejected(report.chain(), report.common(), fault.label(), detail));
  }
}
