package network.superblock.simulator.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.opstack.OpNode;

/**
 * On an OP rollup each committed xT gets the block of its vote and does not break, unless an event
 * of docs/concepts/guarantees.md, "What can still break an xT", has hit that very block.
 */
final class BlockOfVote extends Invariant {

  private record Position(ChainId chain, Hash32 parent) {}

  private final Map<ChainId, OpNode> nodes;
  private final Map<Position, List<XtId>> committed = new LinkedHashMap<>();
  private final Map<Position, ExecutedBlock> adopted = new HashMap<>();

  BlockOfVote(Map<ChainId, OpNode> nodes) {
    super("only a listed event takes the block of its vote from an xT");
    this.nodes = nodes;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof SlotRecord.Decided(_, var xts, Decision.Commit commit)) {
      commit
          .votes()
          .forEach((chain, vote) -> {
            var position = new Position(chain, vote.ballot().candidate().parentHash());
            committed.computeIfAbsent(position, _ -> new ArrayList<>()).addAll(xts);
            check(position);
          });
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    if (nodes.containsKey(block.chain())) {
      var position = new Position(block.chain(), block.parentHash());
      adopted.put(position, block);
      check(position);
    }
  }

  @Override
  void validated(BlockVerdict verdict) {
    if (verdict instanceof BlockVerdict.Broken report) {
      committed.forEach((position, xts) ->
          require(
              !position.chain().equals(report.chain())
                  || !isProtected(position)
                  || report.xts().stream().noneMatch(broken -> xts.contains(broken.xt())),
              report::toString));
    }
  }

  private void check(Position position) {
    var block = adopted.get(position);
    var xts = committed.getOrDefault(position, List.of());
    if (block != null && isProtected(position)) {
      require(
          block.xts().containsAll(xts),
          () -> on(position.chain(), block.ref() + " lacks one of " + xts));
    }
  }

  private boolean isProtected(Position position) {
    var node = nodes.get(position.chain());
    return node != null && !node.isExposed(position.parent());
  }
}
