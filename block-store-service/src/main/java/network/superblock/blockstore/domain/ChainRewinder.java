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
    // Ignore a duplicate rewind report, unless the block that it abandons was sent again and now
    // awaits a verdict.
    if (history.isRepeated() && !isWaiting(chain, report.dropped())) {
      return Step.to(chain);
    }
    var common = report.common();
    var base = RewindHistory.Query.of(chain, report).base();
    var rest = chain.waitingFor(waitingUpTo(chain, common.number()));
    var effects = new ArrayList<ChainEffect>();
    // Even an honest sequencer may report a reorg below the finalized block, if op-node later
    // switched back to the old fork and finalized it. In that case drop only the unfinalized
    // blocks.
    var isTooDeep = !base.equals(common.number());
    // After a database restore, the block store rereads old rewind reports. They may reach below
    // the finalized block, and must not be rejected for that.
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
    // A rewind's verdict must list the restored mailbox roots for every peer rollup, even if zero.
    // Its consumers would keep their stale roots for an omitted peer.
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
   * Returns the unvalidated blocks to keep after a rewind: those up to the common ancestor, and all
   * candidate blocks. A stale candidate is kept so that it gets rejected, which aborts its bundle
   * without a timeout.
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
