package network.superblock.sequencer.domain.chain;

import java.util.List;
import java.util.function.Consumer;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.Broken;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Finalized;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.BlockVerdict.Rewound;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.sequencer.domain.api.SequencerAlert;

/**
 * Applies the block store's verdicts to the rollup's blocks. See docs/spec/sequencer.md, Q9 and
 * Q10.
 */
public final class VerdictApplier {

  private final RollupBlocks blocks;
  private final OutstandingXts outstanding;
  private final Consumer<SequencerAlert> alerts;

  public VerdictApplier(
      RollupBlocks blocks, OutstandingXts outstanding, Consumer<SequencerAlert> alerts) {
    this.blocks = blocks;
    this.outstanding = outstanding;
    this.alerts = alerts;
  }

  public void apply(BlockVerdict verdict) {
    switch (verdict) {
      case Accepted v -> {
        blocks.accept(v.head().ref());
        outstanding.accept(v.xts());
      }
      // Q10: the block store lacks the parent, so the rejected block itself may be valid.
      case Rejected v when v.hasReason(BlockFault.WRONG_PARENT) -> blocks.outbox().noteGap();
      // Q9: the block store rejected the block for a reason other than its parent.
      case Rejected v -> {
        alerts.accept(new SequencerAlert.BlockRejected(v));
        blocks.reject(v);
      }
      case Rewound v -> {
        blocks.rewound(v.head().ref(), v.rewinds());
        outstanding.lose(v.lost());
      }
      case Broken v -> {
        blocks.broken(v.xts().stream().map(BrokenXt::xt).toList());
        outstanding.accept(v.isWhole() ? List.of(v.instance()) : List.of());
      }
      case CandidateAccepted _, Finalized _ -> {}
    }
  }
}
