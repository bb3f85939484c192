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

  private record Place(ChainId chain, Hash32 parent) {}

  private final Map<ChainId, OpNode> nodes;
  private final Map<Place, List<XtId>> committed = new LinkedHashMap<>();
  private final Map<Place, ExecutedBlock> adopted = new HashMap<>();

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
            var place = new Place(chain, vote.ballot().candidate().parentHash());
            committed.computeIfAbsent(place, _ -> new ArrayList<>()).addAll(xts);
            check(place);
          });
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    if (nodes.containsKey(block.chain())) {
      var place = new Place(block.chain(), block.parentHash());
      adopted.put(place, block);
      check(place);
    }
  }

  @Override
  void judged(BlockVerdict verdict) {
    if (verdict instanceof BlockVerdict.Broken report) {
      committed.forEach((place, xts) ->
          require(
              !place.chain().equals(report.chain())
                  || !isProtected(place)
                  || report.xts().stream().noneMatch(broken -> xts.contains(broken.xt())),
              report::toString));
    }
  }

  private void check(Place place) {
    var block = adopted.get(place);
    var xts = committed.getOrDefault(place, List.of());
    if (block != null && isProtected(place)) {
      require(
          block.xts().containsAll(xts),
          () -> on(place.chain(), block.ref() + " lacks one of " + xts));
    }
  }

  private boolean isProtected(Place place) {
    var node = nodes.get(place.chain());
    return node != null && !node.isExposed(place.parent());
  }
}
