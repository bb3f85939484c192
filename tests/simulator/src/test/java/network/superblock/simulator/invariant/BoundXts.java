package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.Map;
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
  private final BindingSource bindings;
  private final Map<XtId, XtRequest> started = new HashMap<>();

  BoundXts(Blocks blocks, BindingSource bindings) {
    super("each xT in a block is bound and in time");
    this.blocks = blocks;
    this.bindings = bindings;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof SlotRecord.StartSc start) {
      start.bundle().xts().forEach(xt -> started.put(xt.id(), xt));
    }
  }

  @Override
  void judged(BlockVerdict verdict) {
    if (!(verdict instanceof BlockVerdict.Accepted accepted)) {
      return;
    }
    var block = blocks.of(accepted.hash());
    for (var id : block.xts()) {
      var xt = started.get(id);
      require(
          xt != null
              && bindings.of(xt, accepted.chain()) instanceof LegBinding.Valid(var binding)
              && !block.timestamp().isAfter(binding.deadline()),
          () -> on(accepted.chain(), "the block of " + block.timestamp() + " holds " + id));
    }
  }
}
