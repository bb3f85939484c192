package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.kafka.Signed;

/** A rollup executes an xT only if each partner has voted for it after the same shared xTs. */
final class OneSplit extends Invariant {

  /** A rollup's chain holds these xTs with a peer, in order. */
  private record Shared(ChainId chain, ChainId peer, List<XtId> xts) {}

  private final Blocks blocks;
  private final Set<ChainId> opRollups;
  private final Map<XtId, Set<ChainId>> participants = new HashMap<>();
  private final Set<Shared> voted = new HashSet<>();

  /** An OP rollup may give up one xT and put the later ones back, so its blocks are not checked. */
  OneSplit(Blocks blocks, Set<ChainId> opRollups) {
    super("after a split a pair runs no further xT");
    this.blocks = blocks;
    this.opRollups = opRollups;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof SlotRecord.StartSc(_, var bundle, _)) {
      bundle.ids().forEach(xt -> participants.put(xt, bundle.chains()));
    }
  }

  @Override
  void voted(Signed signed) {
    if (signed.message() instanceof Vote vote && vote.ballot() instanceof Ballot.Commit ballot) {
      voted.addAll(sharedUpTo(blocks.of(ballot.candidate().hash())));
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    if (opRollups.contains(block.chain())) {
      return;
    }
    for (var own : sharedUpTo(block)) {
      require(
          voted.contains(new Shared(/* chain= */ own.peer(), /* peer= */ own.chain(), own.xts())),
          () -> on(own.peer(), "has never voted for " + own));
    }
  }

  private List<Shared> sharedUpTo(ExecutedBlock block) {
    return block.xts().stream()
        .flatMap(xt -> chainsOf(xt).stream())
        .distinct()
        .filter(peer -> !peer.equals(block.chain()))
        .map(peer -> new Shared(block.chain(), peer, xtsWith(peer, block)))
        .toList();
  }

  private List<XtId> xtsWith(ChainId peer, ExecutedBlock head) {
    return blocks.xtsUpTo(head).stream().filter(xt -> chainsOf(xt).contains(peer)).toList();
  }

  private Set<ChainId> chainsOf(XtId xt) {
    return participants.getOrDefault(xt, Set.of());
  }
}
