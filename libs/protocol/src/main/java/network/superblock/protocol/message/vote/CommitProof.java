package network.superblock.protocol.message.vote;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;

/** Proves a commit decision with the signed vote of each participant. */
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

  /**
   * Finds the first two rollups whose votes disagree on the messages exchanged between them. The
   * leader runs this check before it commits, so the sequencers, which repeat it, never reject the
   * commit.
   */
  public Optional<Decision.AbortReason.RootsDiffer> disagreement() {
    for (var each : votes.entrySet()) {
      for (var exchange : each.getValue().exchanges().entrySet()) {
        var peer = votes.get(exchange.getKey());
        if (peer == null || !exchange.getValue().equals(peer.exchanges().get(each.getKey()))) {
          return Optional.of(
              new Decision.AbortReason.RootsDiffer(each.getKey(), exchange.getKey()));
        }
      }
    }
    return Optional.empty();
  }
}
