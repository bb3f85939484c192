package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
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

/** No client executes a leg unless every participant of its xT has voted for it. */
final class VotedLegs extends Invariant {

  private final Blocks blocks;
  private final Map<XtId, Set<ChainId>> participants = new HashMap<>();
  private final Map<XtId, Set<ChainId>> voters = new HashMap<>();

  VotedLegs(Blocks blocks) {
    super("no rollup executes a leg that a partner did not vote for");
    this.blocks = blocks;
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
      for (var xt : blocks.of(ballot.candidate().hash()).xts()) {
        voters.computeIfAbsent(xt, _ -> new HashSet<>()).add(vote.from());
      }
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    for (var xt : block.xts()) {
      var voted = voters.getOrDefault(xt, Set.of());
      require(
          voted.equals(participants.get(xt)),
          () -> on(block.chain(), "executes " + xt + " with the votes of " + voted));
    }
  }
}
