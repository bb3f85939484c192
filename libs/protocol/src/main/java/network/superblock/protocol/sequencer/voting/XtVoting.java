package network.superblock.protocol.sequencer.voting;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ParticipantState;
import network.superblock.protocol.scp.ParticipantState.Running;
import network.superblock.protocol.scp.ScpParticipant;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Refused;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Unvoted;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Voted;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Withdrawn;

/** Writes a sequencer's mailbox messages, votes and withdrawals for one instance. */
public final class XtVoting {

  private final ChainId chain;
  private final Consumer<ProtocolMessage> topics;

  public XtVoting(ChainId chain, Consumer<ProtocolMessage> topics) {
    this.chain = chain;
    this.topics = topics;
  }

  /**
   * Takes the result of each leg and sends their new messages. If some cannot commit, it votes
   * against the bundle and blames them.
   */
  public BundleParticipation executed(Unvoted participation, List<SimulationResult> results) {
    var running = new ArrayList<Running>();
    var refused = new LinkedHashMap<XtId, VoteRefusal>();
    var messages = new ArrayList<CircMessage>();
    var counts = true;
    for (var i = 0; i < participation.legs().all().size(); i++) {
      var before = participation.legs().all().get(i);
      if (!counts || i >= results.size()) {
        running.add(ScpParticipant.again(before));
        continue;
      }
      var step =
          participation.legs().mayRevise()
              ? ScpParticipant.revised(before, results.get(i))
              : ScpParticipant.executed(
                  before, results.get(i), participation.legs().areUndisturbed());
      counts = !participation.legs().inTurn() || step.state() instanceof ParticipantState.Executed;
      messages.addAll(step.effects());
      switch (step.state()) {
        case Running leg -> running.add(leg);
        case ParticipantState.Refused(var leg, var why) -> refused.put(leg.xt(), why);
      }
    }
    if (!refused.isEmpty()) {
      return refuse(participation, refused.firstEntry().getValue(), List.copyOf(refused.keySet()));
    }
    CircBatch.pack(participation.instance(), messages).forEach(topics);
    return participation.with(participation.legs().with(running).sending(messages));
  }

  /** Tells each peer that has revised a message that the legs have succeeded on that version. */
  public Unvoted reportDone(Unvoted participation) {
    var reports = participation.legs().reports();
    for (var report : participation.legs().owedReports()) {
      topics.accept(report);
      reports = reports.sending(report);
    }
    return participation.with(participation.legs().with(reports));
  }

  /**
   * Votes for the bundle with the block that holds it.
   *
   * @param overdueAt from when on the leader must not count the vote, on the sequencer's clock
   */
  public Voted vote(Unvoted participation, L2Block candidate, Instant overdueAt) {
    var legs = participation.legs();
    var number = participation.number().next();
    var ref = new CandidateRef(candidate.number(), candidate.hash(), candidate.parentHash());
    var roots = candidate.evidence().rootsTowards(legs.all().getFirst().leg().peers());
    var ballot = new Ballot.Commit(ref, legs.digests(), roots, legs.hash());
    topics.accept(new CandidateBlock(participation.instance(), number, candidate));
    topics.accept(
        new Vote(participation.instance(), participation.xt(), chain, number, ballot)
            .lasting(Duration.between(legs.startedAt(), overdueAt)));
    return new Voted(legs, number);
  }

  public Refused refuse(Unvoted participation, VoteRefusal refusal, List<XtId> blamed) {
    return refuse(
        participation.instance(),
        participation.xt(),
        participation.number(),
        new Ballot.Abort(refusal, blamed));
  }

  /** Votes against the bundle, after a vote or withdrawal with the number {@code last}. */
  public Refused refuse(InstanceId instance, XtId xt, VoteNumber last, Ballot.Abort ballot) {
    topics.accept(new Vote(instance, xt, chain, last.next(), ballot));
    return new Refused(instance, xt);
  }

  /** Takes the vote back. A due block waits for the answer until {@code until}. */
  public Withdrawn withdraw(Voted participation, Instant until) {
    withdraw(participation.instance(), participation.number());
    return new Withdrawn(participation.legs(), participation.number(), until);
  }

  public void withdrawForRevision(Voted participation) {
    topics.accept(new VoteWithdrawn(participation.instance(), chain, participation.number(), true));
  }

  public void withdraw(InstanceId instance, VoteNumber number) {
    topics.accept(new VoteWithdrawn(instance, chain, number));
  }
}
