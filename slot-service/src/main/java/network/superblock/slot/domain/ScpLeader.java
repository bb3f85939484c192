package network.superblock.slot.domain;

import static java.util.stream.Collectors.toCollection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.Decision.CountedVote;

/**
 * The leader's state for one undecided two-phase commit. Votes, vote withdrawals and verdicts come
 * from different topics, so they may arrive in any order. See docs/spec/publisher.md, P3 to P5.
 */
public record ScpLeader(
    List<XtId> xts, Hash32 bundle, Hash32 plan, SortedMap<ChainId, Participant> participants) {

  private static final String WRONG_MESSAGES = "wrong_messages";
  private static final String WRONG_BUNDLE = "wrong_bundle";

  public ScpLeader {
    participants = Collections.unmodifiableSortedMap(new TreeMap<>(participants));
  }

  static ScpLeader of(Bundle bundle) {
    var withoutVote = new TreeMap<ChainId, Participant>();
    for (var chain : bundle.chains()) {
      withoutVote.put(chain, Participant.NOT_VOTED);
    }
    return new ScpLeader(bundle.ids(), bundle.hash(), bundle.planHash(), withoutVote);
  }

  ScpLeader voted(Vote vote) {
    return with(vote.from(), participant -> participant.voted(vote));
  }

  /** Returns whether a vote withdrawal comes from a participant and is not yet acknowledged. */
  boolean isNew(VoteWithdrawn withdrawal) {
    var participant = participants.get(withdrawal.from());
    return participant != null && withdrawal.number().isAfter(participant.withdrawn());
  }

  ScpLeader withdrawn(VoteWithdrawn withdrawal) {
    return with(withdrawal.from(), participant -> participant.withdrawn(withdrawal.number()));
  }

  ScpLeader accepted(CandidateAccepted verdict) {
    return with(verdict.chain(), participant -> participant.accepted(verdict));
  }

  ScpLeader rejected(Rejected verdict) {
    return with(verdict.chain(), participant -> participant.rejected(verdict));
  }

  /**
   * Returns whether to commit or abort the bundle; empty while votes or verdicts are missing, or a
   * vote is overdue.
   *
   * @param age how long ago the leader started the instance
   */
  Optional<Decision> decision(Duration age) {
    for (var each : participants.entrySet()) {
      var objection = each.getValue().objection(each.getKey(), bundle, plan);
      if (objection.isPresent()) {
        return objection.map(this::withinBundle);
      }
    }
    if (!withoutVote(age).isEmpty()) {
      return Optional.empty();
    }
    var commits = new TreeMap<ChainId, CountedVote>();
    participants.forEach((chain, participant) ->
        participant.counted(age).ifPresent(vote -> commits.put(chain, vote)));
    // Compare the rollups' sent and received messages only after all candidate blocks are
    // validated, so that no xT is blamed for a sequencer's invalid block.
    return firstMismatch(commits)
        .map(this::withinBundle)
        .or(() -> Optional.of(unlessRootsDiffer(new Decision.Commit(commits))));
  }

  /**
   * Turns a commit into an abort if the rollups' mailbox roots, as signed in their votes, disagree.
   * No xT is blamed, because the mismatch does not come from this bundle's messages.
   */
  private static Decision unlessRootsDiffer(Decision.Commit commit) {
    return CommitProof.of(commit).disagreement().map(Decision::abort).orElse(commit);
  }

  /** Returns whether a commit needs an ack, because a participant may act on its partner's word. */
  boolean needsPreCommit() {
    return TerminationRole.needPreCommit(
        participants.values().stream()
            .map(it -> it.votes().sequencedValues().getLast().termination())
            .toList());
  }

  /** Returns the abort reason for a vote timeout (spec row P5). */
  AbortReason timedOut(Duration age) {
    return new AbortReason.TimedOut(withoutVote(age));
  }

  /** Lists the participants whose vote or verdict is missing, or whose vote is overdue. */
  private SortedSet<ChainId> withoutVote(Duration age) {
    return participants.entrySet().stream()
        .filter(each -> each.getValue().counted(age).isEmpty())
        .map(Map.Entry::getKey)
        .collect(toCollection(TreeSet::new));
  }

  /**
   * Filters the xTs that an abort decision blames, keeping only those in the bundle, since a
   * malicious sequencer may name any id. A bundle's only xT is blamed by default and so is not
   * listed, except after an execution timeout, for which blame must be explicit.
   */
  private Decision withinBundle(Decision.Abort abort) {
    var blamed =
        xts.size() > 1 || abort.isForSlowTrial() ? Set.copyOf(abort.blamed()) : Set.<XtId>of();
    return new Decision.Abort(abort.reason(), xts.stream().filter(blamed::contains).toList());
  }

  private Optional<Decision.Abort> firstMismatch(SortedMap<ChainId, CountedVote> commits) {
    for (var one : commits.entrySet()) {
      for (var other : commits.tailMap(one.getKey()).entrySet()) {
        if (one.getKey().equals(other.getKey())) {
          continue;
        }
        var blamed = new ArrayList<XtId>();
        for (var index = 0; index < xts.size(); index++) {
          var sent = one.getValue().ballot().digests().towards(other.getKey(), index);
          var received = other.getValue().ballot().digests().towards(one.getKey(), index);
          if (!sent.mirrors(received)) {
            blamed.add(xts.get(index));
          }
        }
        var reason = new AbortReason.MailboxMismatch(one.getKey(), other.getKey());
        if (!blamed.isEmpty()) {
          return Optional.of(new Decision.Abort(reason, blamed));
        }
      }
    }
    return Optional.empty();
  }

  private ScpLeader with(ChainId chain, UnaryOperator<Participant> change) {
    var participant = participants.get(chain);
    if (participant == null) {
      return this;
    }
    var next = new TreeMap<>(participants);
    next.put(chain, change.apply(participant));
    return new ScpLeader(xts, bundle, plan, next);
  }

  /**
   * One rollup's votes on a bundle, and the block store's verdicts on its candidate blocks.
   *
   * @param withdrawn the sequence number up to which the rollup has withdrawn its votes
   * @param votes the remaining votes by sequence number; only the last one counts
   * @param accepted the verdicts on valid candidate blocks, by their vote's sequence number
   * @param rejected the hashes of invalid candidate blocks, each with the rule that it violates
   */
  public record Participant(
      VoteNumber withdrawn,
      SortedMap<VoteNumber, Vote> votes,
      SortedMap<VoteNumber, CandidateAccepted> accepted,
      SortedMap<Hash32, String> rejected) {

    private static final Participant NOT_VOTED =
        new Participant(
            VoteNumber.NONE,
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap());

    private Participant voted(Vote vote) {
      return vote.number().isAfter(withdrawn)
          ? new Participant(withdrawn, and(votes, vote.number(), vote), accepted, rejected)
          : this;
    }

    private Participant withdrawn(VoteNumber upTo) {
      return new Participant(upTo, new TreeMap<>(votes.tailMap(upTo.next())), accepted, rejected);
    }

    private Participant accepted(CandidateAccepted verdict) {
      return new Participant(withdrawn, votes, and(accepted, verdict.vote(), verdict), rejected);
    }

    private Participant rejected(Rejected verdict) {
      return new Participant(
          withdrawn, votes, accepted, and(rejected, verdict.hash(), verdict.reason()));
    }

    /** Returns an abort decision if a rollup's latest vote is to abort, or is an invalid commit. */
    private Optional<Decision.Abort> objection(ChainId chain, Hash32 bundle, Hash32 plan) {
      if (votes.isEmpty()) {
        return Optional.empty();
      }
      return switch (votes.sequencedValues().getLast().ballot()) {
        case Ballot.Abort(var refusal, var blamed) ->
            Optional.of(new Decision.Abort(new AbortReason.VotedDown(chain, refusal), blamed));
        case Ballot.Commit commit -> {
          var candidate = commit.candidate().hash();
          // Abort if the commit vote signs a different bundle or different planned messages. The
          // other rollups would reject a commit decision that relies on such a vote.
          var isForAnother = !commit.bundle().equals(bundle) || !commit.plan().equals(plan);
          yield Optional.ofNullable(rejected.get(candidate))
              .or(() -> Optional.of(WRONG_BUNDLE).filter(_ -> isForAnother))
              .or(() ->
                  verdictOn(commit)
                      .filter(verdict -> !verdict.digests().equals(commit.digests()))
                      .map(_ -> WRONG_MESSAGES))
              .map(fault -> new AbortReason.CandidateRejected(chain, candidate, fault))
              .map(reason -> new Decision.Abort(reason, List.of()));
        }
      };
    }

    /**
     * Returns a rollup's latest vote if it is a timely commit vote with a valid candidate block.
     */
    private Optional<CountedVote> counted(Duration age) {
      if (votes.isEmpty()
          || votes.sequencedValues().getLast().isOverdueAt(age)
          || !(votes.sequencedValues().getLast().ballot() instanceof Ballot.Commit commit)) {
        return Optional.empty();
      }
      return verdictOn(commit).map(verdict -> new CountedVote(verdict.vote(), commit));
    }

    private Optional<CandidateAccepted> verdictOn(Ballot.Commit lastVote) {
      return Optional.ofNullable(accepted.get(votes.lastKey()))
          .filter(verdict -> verdict.hash().equals(lastVote.candidate().hash()));
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> and(
        SortedMap<K, V> map, K key, V value) {
      var more = new TreeMap<>(map);
      more.put(key, value);
      return more;
    }
  }
}
