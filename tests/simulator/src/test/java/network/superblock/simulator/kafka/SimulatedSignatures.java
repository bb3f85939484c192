package network.superblock.simulator.kafka;

import java.util.HashSet;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.api.SequencerSignatures;

/** Stands in for keys: a sequencer has signed exactly the votes and heads that it has written. */
public final class SimulatedSignatures implements SequencerSignatures {

  private record Said(ChainId signer, Hash32 hash) {}

  private final Set<Said> votes = new HashSet<>();
  private final Set<Hash32> leaders = new HashSet<>();
  private final Set<Said> heads = new HashSet<>();

  public SimulatedSignatures(Topics topics) {
    topics.votes().all().forEach(partition -> partition.watch(this::note));
    topics.blocks().all().forEach(partition -> partition.watch(this::note));
    topics.slot().watch(entry -> note(entry.record()));
  }

  /** A sequencer sends this statement to its partner. */
  public void sign(PartnerStatement word) {
    votes.add(new Said(word.from(), word.statement()));
  }

  private void note(SlotRecord record) {
    if (record instanceof SlotRecord.StartSc start && start.signature().isPresent()) {
      leaders.add(start.statement());
    }
    if (record instanceof SlotRecord.PreCommit pre) {
      leaders.add(pre.statement());
    }
  }

  @Override
  public boolean isLeaders(Hash32 statement, Bytes signature) {
    return leaders.contains(statement);
  }

  private void note(Signed signed) {
    if (signed.message() instanceof Vote vote && vote.ballot() instanceof Ballot.Commit ballot) {
      votes.add(new Said(signed.signer(), vote.statementWith(ballot)));
    }
    if (signed.message() instanceof L2Block block) {
      heads.add(new Said(signed.signer(), block.hash()));
    }
  }

  @Override
  public boolean isVoteOf(ChainId chain, Hash32 statement, Bytes signature) {
    return votes.contains(new Said(chain, statement));
  }

  @Override
  public boolean isHeadOf(ChainId chain, BlockRef block, HeadSignature head) {
    return heads.contains(new Said(chain, block.hash()));
  }
}
