package network.superblock.protocol.message.vote;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;

/** The signed votes on which a commit rests, one for each participant. */
public record CommitProof(SortedMap<ChainId, SignedVote> votes) {

  public CommitProof {
    votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
  }

  public static CommitProof of(Decision.Commit decision) {
    var votes = new TreeMap<ChainId, SignedVote>();
    decision
        .votes()
        .forEach(
            (chain, vote) -> votes.put(chain, SignedVote.of(chain, vote.number(), vote.ballot())));
    return new CommitProof(votes);
  }
}
