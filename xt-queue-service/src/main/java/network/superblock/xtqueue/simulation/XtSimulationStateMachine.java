package network.superblock.xtqueue.simulation;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.Leg;
import network.superblock.protocol.scp.ParticipantState;
import network.superblock.protocol.scp.ParticipantState.AwaitingMessage;
import network.superblock.protocol.scp.ParticipantState.Executed;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.ParticipantState.Refused;
import network.superblock.protocol.scp.ScpParticipant;
import network.superblock.protocol.scp.SimulationResult;

/**
 * Simulates an xT with all its participants in memory. In each round the caller has every sequencer
 * execute its leg and passes in all answers, so the outcome does not depend on who answers first.
 * Confined to one thread.
 */
final class XtSimulationStateMachine {

  /** A placeholder for simulations. No real instance runs in slot 0. */
  private static final InstanceId NEVER = new InstanceId(new Slot(0), new SequenceNumber(0));

  private final SortedMap<ChainId, ParticipantState> participants = new TreeMap<>();

  XtSimulationStateMachine(XtRequest xt) {
    for (var chain : xt.chains()) {
      participants.put(chain, ScpParticipant.start(Leg.of(NEVER, chain, xt)));
    }
  }

  /** The legs to execute next, each behind the messages that its exchange delivers. */
  SortedMap<ChainId, Executing> questions() {
    var questions = new TreeMap<ChainId, Executing>();
    if (participants.values().stream().noneMatch(Refused.class::isInstance)) {
      participants.forEach((chain, state) -> {
        if (state instanceof Executing executing) {
          questions.put(chain, executing);
        }
      });
    }
    return Collections.unmodifiableSortedMap(questions);
  }

  /** Goes on with the answers to all questions of the round. */
  void answered(SortedMap<ChainId, SimulationResult> answers) {
    if (!answers.keySet().equals(questions().keySet())) {
      throw new IllegalArgumentException("answers to other questions: " + answers.keySet());
    }
    answers.forEach(this::executed);
  }

  private void executed(ChainId chain, SimulationResult result) {
    if (!(participants.get(chain) instanceof ParticipantState.Running leg)) {
      return;
    }
    var step = ScpParticipant.executed(leg, result);
    participants.put(chain, step.state());
    for (var sent : step.effects()) {
      var to = sent.message().header().destination();
      if (participants.get(to) instanceof ParticipantState.Running peer) {
        participants.put(to, ScpParticipant.receive(peer, sent.message()));
      }
    }
  }

  /**
   * Why the xT would be aborted; empty if it would commit.
   *
   * @throws IllegalStateException while there are questions
   */
  Optional<AbortReason> objection() {
    if (!questions().isEmpty()) {
      throw new IllegalStateException("it is not over");
    }
    for (var each : refusals().entrySet()) {
      return Optional.of(new AbortReason.VotedDown(each.getKey(), each.getValue()));
    }
    for (var one : participants.entrySet()) {
      for (var other : participants.tailMap(one.getKey()).entrySet()) {
        if (!one.getKey().equals(other.getKey())
            && !digest(one.getValue(), other.getKey())
                .mirrors(digest(other.getValue(), one.getKey()))) {
          return Optional.of(new AbortReason.MailboxMismatch(one.getKey(), other.getKey()));
        }
      }
    }
    return Optional.empty();
  }

  /** Lists the votes against the xT. A message that was not sent by now is missing for good. */
  public SortedMap<ChainId, VoteRefusal> refusals() {
    var refusals = new TreeMap<ChainId, VoteRefusal>();
    participants.forEach((chain, state) -> {
      switch (state) {
        case Refused(_, var refusal) -> refusals.put(chain, refusal);
        case AwaitingMessage waiting ->
            refusals.put(chain, VoteRefusal.waitingFor(waiting.missing()));
        case Executing _, Executed _ -> {}
      }
    });
    return refusals;
  }

  private static MailboxDigest digest(ParticipantState state, ChainId peer) {
    return state instanceof Executed executed
        ? Digests.of(List.of(executed.accesses())).towards(peer, 0)
        : MailboxDigest.NONE;
  }
}
