package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.xt.TransactionPlace;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.Leg;
import network.superblock.protocol.scp.ParticipantState;
import network.superblock.protocol.scp.ParticipantState.AwaitingMessage;
import network.superblock.protocol.scp.ParticipantState.Executed;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.ParticipantState.Refused;
import network.superblock.protocol.scp.ScpParticipant;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg;
import network.superblock.xtqueue.simulation.SimulationException.Kind;

/**
 * Simulates an xT with all its participants in memory. In each round the caller has every sequencer
 * execute its leg and passes in all answers, so the outcome does not depend on who answers first.
 * Confined to one thread.
 */
final class XtSimulationStateMachine {

  /** A placeholder for simulations. No real instance runs in slot 0. */
  private static final InstanceId NEVER = new InstanceId(new Slot(0), new SequenceNumber(0));

  private final SortedMap<ChainId, ParticipantState> participants = new TreeMap<>();
  private final Map<ChainId, SimulatedLeg> lastAnswers = new HashMap<>();

  /** These rollups have run two rounds in different blocks, which excuses a changed message. */
  private final SortedSet<ChainId> withNewHead = new TreeSet<>();

  /** Only messages matter here, so the caller keeps the legs' transactions or unsigned calls. */
  XtSimulationStateMachine(SortedSet<ChainId> chains) {
    for (var chain : chains) {
      participants.put(chain, ScpParticipant.start(legOf(chain, chains)));
    }
  }

  private static Leg legOf(ChainId chain, Set<ChainId> chains) {
    var peers = new TreeSet<>(chains);
    peers.remove(chain);
    return new Leg(NEVER, new XtId(Hash32.ZERO), chain, peers, List.of());
  }

  /** Adds a rollup whose leg does nothing until {@link #runAgainWith} gives it a message. */
  void join(ChainId newcomer) {
    var empty = ScpParticipant.start(legOf(newcomer, participants.keySet()));
    participants.put(newcomer, new Executed(empty.leg(), empty.exchange(), List.of()));
    participants.replaceAll((chain, state) -> {
      var leg = legOf(chain, participants.keySet());
      return switch (state) {
        case Executing s -> new Executing(leg, s.exchange());
        case AwaitingMessage s -> new AwaitingMessage(leg, s.exchange(), s.missing());
        case Executed s -> new Executed(leg, s.exchange(), s.accesses());
        case Refused s -> new Refused(leg, s.refusal());
      };
    });
  }

  /** Delivers an unread message to a finished leg, which has changed so that it will read it. */
  void runAgainWith(MailboxMessage message) {
    var chain = message.header().destination();
    if (!(participants.get(chain) instanceof Executed done)) {
      throw new IllegalStateException("the leg has not succeeded");
    }
    var waiting = new AwaitingMessage(done.leg(), done.exchange(), message.header());
    participants.put(chain, ScpParticipant.receive(waiting, message));
  }

  /** Lists the messages that have reached a leg and that it has not asked for. */
  Stream<MailboxMessage> unreadBy(ChainId chain) {
    return participants.get(chain) instanceof ParticipantState.Running leg
        ? leg.exchange().arrived().messages().values().stream()
        : Stream.empty();
  }

  /** Returns the rollup for whose message a leg waits. */
  Optional<ChainId> awaitedBy(ChainId chain) {
    return participants.get(chain) instanceof AwaitingMessage waiting
        ? Optional.of(waiting.missing().source())
        : Optional.empty();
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

  /** Keeps a rollup's later rounds in the block of its first, because a busy contract changes. */
  SimulateLegRequest inSameBlock(ChainId chain, SimulateLegRequest question) {
    var earlier = lastAnswers.get(chain);
    return earlier == null ? question : question.inBlockOf(earlier);
  }

  /** Goes on with the answers to all questions of the round. */
  void answered(SortedMap<ChainId, SimulatedLeg> answers) {
    if (!answers.keySet().equals(questions().keySet())) {
      throw new IllegalArgumentException("answers to other questions: " + answers.keySet());
    }
    answers.forEach((chain, answer) -> {
      var before = lastAnswers.put(chain, answer);
      if (before != null && !before.block().equals(answer.block())) {
        withNewHead.add(chain);
      }
    });
    answers.forEach((chain, answer) -> executed(chain, answer.result()));
  }

  private void executed(ChainId chain, SimulationResult result) {
    if (!(participants.get(chain) instanceof ParticipantState.Running leg)) {
      return;
    }
    var step = ScpParticipant.executed(leg, result, !withNewHead.contains(chain));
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
   * @throws SimulationException if a rollup could not try its leg, and no other leg has failed
   */
  Optional<AbortReason> objection() {
    if (!questions().isEmpty()) {
      throw new IllegalStateException("it is not over");
    }
    var culprit = culprit();
    if (culprit.isPresent()) {
      return culprit;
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

  /** A leg that waits is to blame only if the leg that it waits for has ended well. */
  private Optional<AbortReason> culprit() {
    var refusals = refusals();
    var blamed =
        refusals.entrySet().stream()
            .min(Comparator.comparing(each -> blameOf(each.getKey(), each.getValue())));
    return blamed.map(each -> {
      var refusal = each.getValue();
      if (blameOf(each.getKey(), refusal) == Blame.COULD_NOT_TRY) {
        throw SimulationException.at(
            each.getKey(), Kind.SEQUENCER_DECLINED, ReasonText.of(refusal));
      }
      return new AbortReason.VotedDown(each.getKey(), refusal);
    });
  }

  /** The report names the first of these that there is. */
  private enum Blame {
    FAILED,
    COULD_NOT_TRY,
    NEEDS_AN_EARLIER_NONCE,
    WAITS_IN_VAIN,
    WAITS_FOR_A_WAITING_LEG
  }

  private Blame blameOf(ChainId chain, VoteRefusal refusal) {
    if (participants.get(chain) instanceof AwaitingMessage waiting) {
      return participants.get(waiting.missing().source()) instanceof AwaitingMessage
          ? Blame.WAITS_FOR_A_WAITING_LEG
          : Blame.WAITS_IN_VAIN;
    }
    if (refusal.cause() == VoteRefusal.Cause.NONCE_TOO_HIGH) {
      return Blame.NEEDS_AN_EARLIER_NONCE;
    }
    if (refusal.cause() == VoteRefusal.Cause.MESSAGE_MISSING) {
      return Blame.WAITS_IN_VAIN;
    }
    return refusal.isForNow() ? Blame.COULD_NOT_TRY : Blame.FAILED;
  }

  /** Lists the legs that did not succeed. A message that was not sent by now never comes. */
  SortedMap<ChainId, VoteRefusal> refusals() {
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

  /** Says whether a leg ran to its end and succeeded. */
  boolean hasSucceeded(ChainId chain) {
    return participants.get(chain) instanceof Executed;
  }

  /** Returns the messages that a leg has read, once it has succeeded. */
  List<MailboxMessage> inboxOf(ChainId chain) {
    return participants.get(chain) instanceof Executed leg ? leg.exchange().delivered() : List.of();
  }

  SortedSet<ChainId> partnersOf(ChainId chain) {
    return legOf(chain, participants.keySet()).peers();
  }

  SimulatedLeg lastAnswerOf(ChainId chain) {
    return requireNonNull(lastAnswers.get(chain));
  }

  /** Lists those of a leg's {@code count} transactions that were not seen to use the mailbox. */
  Stream<TransactionPlace> unsafeAlone(ChainId chain, int count) {
    var usage = lastAnswerOf(chain).transactions();
    return IntStream.range(0, count)
        .filter(index -> index >= usage.size() || !usage.get(index).usedMailbox())
        .mapToObj(index -> new TransactionPlace(chain, index));
  }

  private static MailboxDigest digest(ParticipantState state, ChainId peer) {
    return state instanceof Executed executed
        ? Digests.of(List.of(executed.accesses())).towards(peer, 0)
        : MailboxDigest.NONE;
  }
}
