package network.superblock.sequencer.domain.chain;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.sequencer.domain.api.SequencerSignatures;

/**
 * Decides whether a sequencer may act on a commit. See docs/spec/sequencer.md, "A commit proves
 * itself".
 */
record CommitCheck(ChainId chain, SequencerSignatures signatures) {

  /**
   * Checks that the signed votes in a commit decision prove that these xTs have committed. Returns
   * the reason if they do not.
   */
  Optional<String> fault(InstanceId instance, List<XtId> xts, CommitProof proof) {
    var votes = proof.votes();
    if (!votes.containsKey(chain)) {
      return Optional.of("it lacks this rollup's vote");
    }
    // Every vote's signature covers the list of the bundle's rollups. So if the publisher has left
    // out a rollup's vote, our own vote fails to verify.
    var bundle = Bundle.hashOf(votes.keySet(), xts);
    for (var each : votes.entrySet()) {
      var voter = each.getKey();
      var vote = each.getValue();
      if (!signatures.isVoteOf(voter, vote.statement(instance, voter, bundle), vote.signature())) {
        return Optional.of("chain %s has signed no such vote".formatted(voter));
      }
    }
    return proof.disagreement().map(ReasonText::of);
  }
}
