package network.superblock.blockstore.domain;

import java.util.List;
import network.superblock.blockstore.domain.BundleProgress.Owed;
import network.superblock.blockstore.domain.BundleProgress.Started;
import network.superblock.blockstore.domain.BundleProgress.VotedOn;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.blockstore.domain.ChainInput.Sent;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.L2Block;

/** Whether a received block can be validated now, must wait, is rejected or is obsolete. */
sealed interface BlockEligibility {

  /** The block extends the accepted head and can be validated now. */
  record Due() implements BlockEligibility {}

  /** The block's validation must wait for an earlier block or an unread slot topic record. */
  record Early() implements BlockEligibility {}

  record Refused(BlockFault fault, String detail) implements BlockEligibility {}

  /**
   * The block is obsolete and gets no verdict. Either it is a candidate block whose vote no longer
   * counts, or it is older than the first block that the block store validates.
   */
  record Past() implements BlockEligibility {}

  /**
   * Decides whether a received block can be validated now, must wait, or can never extend the
   * chain.
   *
   * @param before the blocks that arrived earlier and still await a verdict
   */
  static BlockEligibility of(Sent sent, List<Sent> before, Known chain) {
    return switch (sent) {
      case BlockSent block -> onHead(block.block(), before, chain);
      case CandidateSent candidate -> ofCandidate(candidate, before, chain);
    };
  }

  private static BlockEligibility ofCandidate(CandidateSent sent, List<Sent> before, Known chain) {
    var instance = sent.candidate().instance();
    var vote = sent.candidate().vote();
    if (instance.compareTo(chain.next()) >= 0) {
      return new Early();
    }
    return switch (chain.xts().get(instance)) {
      case Started progress when vote.isAfter(progress.released()) ->
          onHead(sent.block(), before, chain);
      case VotedOn progress when vote.isAfter(progress.candidate().vote()) -> new Early();
      case null -> new Past();
      case Started _, VotedOn _, Owed _ -> new Past();
    };
  }

  private static BlockEligibility onHead(L2Block block, List<Sent> before, Known chain) {
    var head = chain.head();
    if (block.number().compareTo(chain.since()) <= 0) {
      return new Past();
    }
    var last = "the last accepted block is " + head.number() + ", " + head.hash();
    if (block.number().compareTo(head.number()) <= 0) {
      return new Refused(BlockFault.HEIGHT_TAKEN, last);
    }
    if (hasParentAmong(before, block)) {
      return new Early();
    }
    if (!block.parentHash().equals(head.hash())) {
      return new Refused(BlockFault.WRONG_PARENT, last);
    }
    if (chain.hasOpenVote()) {
      return new Early();
    }
    return new Due();
  }

  private static boolean hasParentAmong(List<Sent> before, L2Block child) {
    return before.stream()
        .anyMatch(
            sent -> sent instanceof BlockSent && sent.block().hash().equals(child.parentHash()));
  }
}
