package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Decision.Commit;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.simulator.kafka.Signed;

/**
 * An xT is decided 1 only if every participant's current vote is 1, their digests agree, and their
 * candidate blocks are accepted. A vote from which a rollup was released counts no more.
 */
final class CountedVotes extends Invariant {

  private record Voter(InstanceId instance, ChainId chain) {}

  private final Map<InstanceId, Bundle> xts = new HashMap<>();
  private final Set<Vote> votes = new HashSet<>();
  private final Set<CandidateAccepted> accepted = new HashSet<>();
  private final Map<Voter, VoteNumber> released = new HashMap<>();

  CountedVotes() {
    super("decided 1 only by current votes for it");
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof StartSc start) {
      xts.put(start.instance(), start.bundle());
    }
    if (record instanceof VoteReleased e) {
      released.merge(new Voter(e.instance(), e.chain()), e.number(), CountedVotes::later);
    }
    if (record instanceof Decided(var instance, var ids, Commit(var counted))) {
      requireVotes(instance, ids.getFirst(), counted);
    }
    if (record instanceof SlotRecord.PreCommit pre) {
      requireVotes(pre.instance(), pre.xts().getFirst(), pre.commit().votes());
    }
  }

  @Override
  void voted(Signed signed) {
    if (signed.message() instanceof Vote vote && vote.from().equals(signed.signer())) {
      // A decision does not repeat the lifetime.
      votes.add(new Vote(vote.instance(), vote.xt(), vote.from(), vote.number(), vote.ballot()));
    }
  }

  @Override
  void validated(BlockVerdict verdict) {
    if (verdict instanceof CandidateAccepted candidate) {
      accepted.add(candidate);
    }
  }

  private void requireVotes(InstanceId instance, XtId xt, SortedMap<ChainId, CountedVote> counted) {
    var request = xts.get(instance);
    require(request != null, () -> instance + " is decided 1 and was never started");
    if (request == null) {
      return;
    }
    require(
        counted.keySet().equals(request.chains()),
        () -> instance + " is decided 1 by " + counted.keySet() + " of " + request.chains());
    counted.forEach((chain, vote) -> {
      var said = new Vote(instance, xt, chain, vote.number(), vote.ballot());
      require(votes.contains(said), () -> on(chain, "never cast " + said));
      require(
          vote.number().isAfter(released.getOrDefault(new Voter(instance, chain), VoteNumber.NONE)),
          () -> on(chain, "was released from " + said));
      require(
          accepted.stream()
              .anyMatch(verdict ->
                  verdict.chain().equals(chain)
                      && verdict.instance().equals(instance)
                      && verdict.hash().equals(vote.ballot().candidate().hash())),
          () -> on(chain, "the candidate block of " + said + " was not accepted"));
      counted.forEach((peer, other) ->
          require(
              peer.equals(chain)
                  || IntStream.range(0, request.size())
                      .allMatch(position ->
                          vote.ballot()
                              .digests()
                              .towards(peer, position)
                              .mirrors(other.ballot().digests().towards(chain, position))),
              () -> instance + ": the digests of " + chain + " and " + peer + " differ"));
    });
  }

  private static VoteNumber later(VoteNumber one, VoteNumber other) {
    return one.isAfter(other) ? one : other;
  }
}
