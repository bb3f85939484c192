package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtRequest;
import network.superblock.simulator.ethereum.Blocks;

/** An accepted block holds only xTs that were signed as a whole, and none after its deadline. */
final class BoundXts extends Invariant {

  private final Blocks blocks;
  private final Set<ChainId> opStack;
  private final BindingSource bindings;
  private final Set<XtId> committed = new HashSet<>();
  private final Map<XtId, XtRequest> started = new HashMap<>();

  BoundXts(Blocks blocks, BindingSource bindings, Set<ChainId> opStack) {
    super("each xT in a block is bound and in time");
    this.blocks = blocks;
    this.opStack = opStack;
    this.bindings = bindings;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof SlotRecord.StartSc start) {
      start.bundle().xts().forEach(xt -> started.put(xt.id(), xt));
    }
    if (record instanceof SlotRecord.Decided decided && decided.decision().isCommit()) {
      committed.addAll(decided.xts());
    }
  }

  @Override
  void validated(BlockVerdict verdict) {
    // An OP rollup may put an xT back after its deadline, so there the block of the vote counts.
    var isOp = opStack.contains(verdict.chain());
    if (!(isOp
        ? verdict instanceof BlockVerdict.CandidateAccepted
        : verdict instanceof BlockVerdict.Accepted)) {
      return;
    }
    var block = blocks.of(verdict.hash());
    for (var id : block.xts()) {
      if (isOp && committed.contains(id)) {
        continue;
      }
      var xt = started.get(id);
      require(
          xt != null
              && bindings.of(xt, verdict.chain()) instanceof LegBinding.Valid(var binding)
              && !block.timestamp().isAfter(binding.deadline()),
          () -> on(verdict.chain(), "the block of " + block.timestamp() + " holds " + id));
    }
  }
}
