package network.superblock.sequencer.domain.voting;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.sequencer.domain.voting.BundleParticipation.Refused;
import network.superblock.sequencer.domain.voting.BundleParticipation.Unvoted;
import network.superblock.sequencer.domain.voting.BundleParticipation.Voted;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;

/** Sends a sequencer's votes and vote withdrawals for one bundle. */
public final class XtVoting {

  private static final VoteRefusal BLAMED =
      new VoteRefusal(
          VoteRefusal.Cause.EXECUTION_FAILED,
          "its logs differ from its plan, and a later xT fails");

  private final ChainId chain;
  private final Consumer<ProtocolMessage> topics;

  public XtVoting(ChainId chain, Consumer<ProtocolMessage> topics) {
    this.chain = chain;
    this.topics = topics;
  }

  /** Starts voting on a bundle. Votes to abort if its planned mailbox messages are invalid. */
  public BundleParticipation start(BundleLegs legs) {
    var participation = new Unvoted(legs, VoteNumber.NONE);
    var bundle = legs.bundle();
    for (var index = 0; index < bundle.size(); index++) {
      var why = PlanChecks.checkPlan(bundle.chains(), bundle.messages().get(index));
      if (why.isPresent()) {
        return refuse(participation, why.get(), List.of(legs.top().get(index).leg().xt()));
      }
    }
    return participation;
  }

  /**
   * Checks a candidate block's results, and votes to abort if an xT deviated from the bundle's
   * plan. Only the first such xT is blamed, because all later xTs ran on an unplanned state.
   */
  public BundleParticipation executed(Unvoted participation, Build trial, Built built) {
    var results = built.results();
    var legs = participation.legs();
    var ofBundle = results.subList(results.size() - legs.top().size(), results.size());
    for (var index = 0; index < ofBundle.size(); index++) {
      var leg = legs.top().get(index).leg();
      var why =
          PlanChecks.checkResult(leg, legs.bundle().messages().get(index), ofBundle.get(index));
      if (why.isPresent()) {
        var griefer = grieferBefore(index, legs, trial, built.logs());
        return griefer.isPresent()
            ? refuse(participation, BLAMED, List.of(griefer.get()))
            : refuse(participation, StalePlans.excuse(why.get(), legs, trial), List.of(leg.xt()));
      }
    }
    var confirmed = ofBundle.stream().map(SimulationResult.Succeeded.class::cast).toList();
    return new Unvoted(legs.confirmedBy(confirmed), participation.number());
  }

  /**
   * Finds an earlier xT to blame for a failed one: the first whose logs differ from the plan.
   * Blames none if the bundle was planned on a different chain state.
   */
  private Optional<XtId> grieferBefore(
      int failed, BundleLegs legs, Build trial, List<LogsDigest> logs) {
    var planned = legs.bundle().logs().get(chain);
    if (planned == null || logs.isEmpty() || StalePlans.isStale(legs, trial)) {
      return Optional.empty();
    }
    var actual = logs.subList(logs.size() - planned.size(), logs.size());
    return IntStream.range(0, failed)
        .filter(index -> planned.get(index).contradicts(actual.get(index)))
        .mapToObj(index -> legs.top().get(index).leg().xt())
        .findFirst();
  }

  /**
   * Votes to abort a bundle whose candidate block took too long to build. If the build started
   * early enough, the vote blames the leg with the highest gas limit, provided that it was the only
   * leg or has enough gas to explain the timeout.
   */
  public Refused timedOut(Unvoted participation, Build trial, Instant begunAt, VotingTime time) {
    var heaviest =
        Collections.max(participation.legs().top(), Comparator.comparingLong(XtVoting::gasLimitOf));
    // Blame no xT for the timeout if the block has user deposits, which may be slow themselves. The
    // first deposit only sets the L1 attributes.
    var wasFair = time.isEarly(begunAt) && trial.attributes().depositCount() <= 1;
    var isLikelyOffender =
        trial.top().size() == 1 || LegBudget.mayOutlast(gasLimitOf(heaviest), time.length());
    return refuse(
        participation,
        new VoteRefusal(VoteRefusal.Cause.TOO_SLOW, ""),
        wasFair && isLikelyOffender ? List.of(heaviest.leg().xt()) : List.of());
  }

  private static long gasLimitOf(TopXt xt) {
    return LegBudget.gasLimitOf(xt.leg().transactions());
  }

  /**
   * Votes to abort a bundle whose candidate block could not be built. Blames the first xT that the
   * build's error names.
   */
  public Refused refused(Unvoted participation, Build trial, TopRefused response) {
    return refuse(
        participation,
        StalePlans.excuse(response.refusal(), participation.legs(), trial),
        response.blamed().stream().limit(1).toList());
  }

  /**
   * Votes to commit the bundle, and sends the candidate block that contains it.
   *
   * @param overdueAt when the vote expires for the leader, on the sequencer's clock
   */
  public Voted vote(
      Unvoted participation, L2Block candidate, Instant overdueAt, TerminationRole role) {
    var legs = participation.legs();
    var number = participation.number().next();
    var ref = new CandidateRef(candidate.number(), candidate.hash(), candidate.parentHash());
    var roots = candidate.evidence().rootsTowards(legs.top().getFirst().leg().peers());
    var ballot =
        new Ballot.Commit(
            ref, legs.digests(), roots, legs.bundle().hash(), legs.bundle().planHash());
    topics.accept(new CandidateBlock(participation.instance(), number, candidate));
    topics.accept(
        new Vote(participation.instance(), participation.xt(), chain, number, ballot)
            .withLifetime(Duration.between(legs.startedAt(), overdueAt))
            .with(role));
    return new Voted(legs, number);
  }

  public Refused refuse(Unvoted participation, VoteRefusal refusal, List<XtId> blamed) {
    return refuse(
        participation.instance(),
        participation.xt(),
        participation.number(),
        new Ballot.Abort(refusal, blamed));
  }

  /**
   * Votes to abort the bundle. {@code last} is the sequence number of the previous vote or
   * withdrawal.
   */
  public Refused refuse(InstanceId instance, XtId xt, VoteNumber last, Ballot.Abort ballot) {
    topics.accept(new Vote(instance, xt, chain, last.next(), ballot));
    return new Refused(instance, xt);
  }

  /**
   * Withdraws the sequencer's vote on a bundle. Block production waits for the publisher's
   * response, at most until {@code until}.
   */
  public Withdrawn withdraw(Voted participation, Instant until) {
    withdraw(participation.instance(), participation.number());
    return new Withdrawn(participation.legs(), participation.number(), until);
  }

  public void withdraw(InstanceId instance, VoteNumber number) {
    topics.accept(new VoteWithdrawn(instance, chain, number));
  }
}
