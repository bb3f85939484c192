package network.superblock.sequencer.domain.termination;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.termination.PartnerStatement.Kind;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEvent;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.sequencer.domain.termination.PairInstance.End;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;

/**
 * Decides what a sequencer tells its partner and the leader in an instance of two rollups. See
 * docs/spec/termination.md, T3 to T8.
 *
 * <p>Invariant: of the processes that share a disk, none acks an instance that one has pre-aborted,
 * and none pre-aborts an instance that one has acked.
 */
public final class Termination {

  /** How long a withdrawal has no response before the sequencer promises. */
  public static final Duration TIMEOUT = Duration.ofMillis(500);

  /** How long a sequencer that has promised waits for its partner before it acks. */
  public static final Duration PARTNER_TIMEOUT = Duration.ofSeconds(1);

  /** How often a sequencer that has promised calls its partner. */
  public static final Duration CALL_INTERVAL = Duration.ofMillis(100);

  private static final InstanceId NONE = new InstanceId(new Slot(0), new SequenceNumber(0));

  /** This process's term, head and leadership, as the rest of the sequencer knows them. */
  public interface OwnProcess {

    Term term();

    BlockNumber head();

    /** Returns whether no other process of the rollup can vote or add a block now. */
    boolean isSoleVoter();
  }

  /** The partner's first call about an instance without a vote, and the head at that time. */
  private record Asked(InstanceId instance, BlockNumber head) {}

  private final SequencerRules rules;
  private final OwnProcess process;
  private final Consumer<SequencerEffect> effects;
  private final KnownOutcomes outcomes;

  private TerminationNote note;
  private Optional<PairInstance> latest = Optional.empty();
  private Optional<Asked> asked = Optional.empty();

  /** The last instance in which another process of the rollup may have voted. */
  private InstanceId inheritedUpTo = NONE;

  private InstanceId lastVoteOfProcess = NONE;
  private InstanceId lastVoteOfDisk = NONE;

  public Termination(
      SequencerRules rules,
      TerminationNote note,
      OwnProcess process,
      Consumer<SequencerEffect> effects) {
    this.rules = rules;
    this.note = note;
    this.process = process;
    this.effects = effects;
    this.outcomes = new KnownOutcomes(rules.chain());
  }

  /** Follows the log, both while the process replays it and afterwards. */
  public void read(SlotRecord record) {
    if (record instanceof StartSc(var id, var bundle, var signature) && signature.isPresent()) {
      begin(id, bundle.chains(), bundle::hash, signature.get());
    }
    if (record instanceof PreCommit pre) {
      begin(pre.instance(), pre.chains(), pre::bundleHash, Bytes.EMPTY);
      undecided(pre.instance())
          .ifPresent(it -> {
            it.preCommit = Optional.of(pre);
            it.owesResponse = true;
          });
    }
    if (record instanceof Decided end) {
      undecided(end.instance()).ifPresent(it -> decide(it, end));
    }
  }

  private void begin(
      InstanceId id, SortedSet<ChainId> chains, Supplier<Hash32> bundle, Bytes signature) {
    if (chains.size() == 2 && chains.contains(rules.chain()) && isUnread(id)) {
      latest = Optional.of(new PairInstance(id, bundle.get(), chains, rules.chain(), signature));
      if (!process.isSoleVoter()) {
        inherit(id);
      }
    }
  }

  private void decide(PairInstance instance, Decided end) {
    instance.isDecided = true;
    if (end.decision().isCommit()) {
      instance.preCommit.ifPresent(record -> outcomes.committed(instance.partner, record));
    } else {
      outcomes.aborted(instance);
    }
  }

  /** Takes note of a vote of this rollup in the vote topic, which this process may have cast. */
  public void read(Term term, Vote vote) {
    if (vote.ballot() instanceof Ballot.Commit
        && vote.instance().compareTo(lastVoteOfProcess) > 0) {
      inherit(vote.instance());
      if (note.terms().contains(term)) {
        lastVoteOfDisk = Collections.max(List.of(lastVoteOfDisk, vote.instance()));
      }
    }
  }

  private void inherit(InstanceId instance) {
    inheritedUpTo = Collections.max(List.of(inheritedUpTo, instance));
  }

  /** Returns whether nothing that this process or another may have said rules out a commit vote. */
  public boolean mayVote(InstanceId id) {
    return find(id)
        .filter(it ->
            isInherited(id) || note.forbidsAck(id) || it.hasPromised() || it.preCommit.isPresent())
        .isEmpty();
  }

  /** Records a commit vote before it is sent, and returns the role that the vote must state. */
  public TerminationRole vote(InstanceId id) {
    lastVoteOfProcess = Collections.max(List.of(lastVoteOfProcess, id));
    var instance = find(id);
    if (instance.isEmpty()) {
      return TerminationRole.NONE;
    }
    instance.get().hasVoted = true;
    if (!note.terms().contains(process.term())) {
      store(note.with(process.term()));
    }
    return rules.op().isPresent() ? TerminationRole.CALLS : TerminationRole.RESPONDS;
  }

  /** T3: returns whether the process may take a pre-commit from the log for a commit. */
  public boolean mayActOn(PreCommit record) {
    return undecided(record.instance())
        .filter(it -> it.hasVoted && !it.hasPromised() && !note.forbidsAck(it.id))
        .isPresent();
  }

  /** T3, T6: records that the process has acted on a proven pre-commit. */
  public void acted(PreCommit record) {
    var instance = find(record.instance()).orElseThrow();
    instance.end = instance.hasPromised() ? End.COMMITTED_BY_PARTNER : End.PRE_COMMITTED;
    instance.owesResponse = true;
    outcomes.committed(instance.partner, record);
    if (instance.hasPromised()) {
      effects.accept(new SequencerEffect.Terminated(instance.id, instance.partner, true));
    }
  }

  /** T6: records that the process goes on without the bundle. */
  public void abandoned(InstanceId id) {
    var instance = find(id).orElseThrow();
    instance.end = End.ABORTED_BY_PARTNER;
    effects.accept(new SequencerEffect.Terminated(id, instance.partner, false));
  }

  /**
   * Returns whether the process has ended this instance on its partner's word, and the leader has
   * decided otherwise. The partner has then told the leader something else.
   */
  public boolean contradictsPartner(Decided end) {
    var contrary = end.decision().isCommit() ? End.ABORTED_BY_PARTNER : End.COMMITTED_BY_PARTNER;
    return find(end.instance()).filter(it -> it.end == contrary).isPresent();
  }

  /** T4, T7, T8: calls the partner and responds to the leader as far as the time allows. */
  public void advance(SequencerState state, Instant now) {
    latest
        .filter(it -> !it.isDecided)
        .ifPresent(instance -> {
          var waits =
              rules.op().isPresent()
                  && state instanceof BuildingLocked(Withdrawn vote)
                  && vote.instance().equals(instance.id);
          instance.withdrawnAt = instance.withdrawnAt.or(() -> Optional.of(now)).filter(_ -> waits);
          if (callAt(instance).filter(at -> !now.isBefore(at)).isPresent()) {
            callPartner(instance, now);
          }
          if (instance.owesResponse) {
            respondToLeader(instance, now);
          }
        });
  }

  private static Optional<Instant> callAt(PairInstance instance) {
    return instance.withdrawnAt.map(
        since -> Collections.max(List.of(since.plus(TIMEOUT), instance.nextCallAt)));
  }

  private void callPartner(PairInstance instance, Instant now) {
    instance.promiseBindsUntil =
        instance.promiseBindsUntil.or(() -> Optional.of(now.plus(PARTNER_TIMEOUT)));
    instance.nextCallAt = now.plus(CALL_INTERVAL);
    var promise = new PartnerStatement(Kind.PROMISE, instance.id, instance.bundle, rules.chain());
    effects.accept(
        new SequencerEffect.CallPartner(
            instance.partner, new TerminationRequest(promise, instance.startSignature)));
  }

  private void respondToLeader(PairInstance instance, Instant now) {
    var promise = note.promiseIn(instance.id);
    if (promise.isPresent()) {
      send(new PreCommitResponse.PreAbort(rules.chain(), promise.get()));
      instance.owesResponse = false;
    } else if (!note.forbidsAck(instance.id) && mayAck(instance, now)) {
      send(new PreCommitResponse.Ack(instance.id, rules.chain()));
      instance.hasAcked = true;
      instance.owesResponse = false;
    }
  }

  private boolean mayAck(PairInstance instance, Instant now) {
    return switch (instance.end) {
      case PRE_COMMITTED, COMMITTED_BY_PARTNER -> true;
      case ABORTED_BY_PARTNER -> false;
      // Only the disk that has voted knows that the rollup has not pre-aborted.
      case OPEN ->
          instance.hasVoted
              ? instance.promiseBindsUntil.filter(until -> !now.isBefore(until)).isPresent()
              : lastVoteOfDisk.equals(instance.id);
    };
  }

  /** Returns when the rules' timers expire. Some may have expired already. */
  public Stream<Instant> wakeTimes() {
    return latest.filter(it -> !it.isDecided).stream()
        .flatMap(it -> Stream.concat(callAt(it).stream(), it.promiseBindsUntil.stream()));
  }

  /** T6, T7: checks the partner's response, and returns the outcome that it proves. */
  public Optional<SequencerEvent> read(InstanceId id, TerminationResponse response, Instant now) {
    var open = undecided(id).filter(it -> it.hasPromised() && it.end == End.OPEN);
    if (open.isEmpty()) {
      return Optional.empty();
    }
    var instance = open.get();
    switch (response) {
      case TerminationResponse.Commit(var word, var record)
          when isPartners(word, instance, Kind.COMMITTED) && isLeaders(record, instance) -> {
        return Optional.of(new SequencerEvent.PartnerCommitted(record));
      }
      case TerminationResponse.Abort(var word)
          when isPartners(word, instance, Kind.ABORTED)
              || (!instance.hasAcked && isPartners(word, instance, Kind.PRE_ABORT)) -> {
        if (!instance.hasAcked && !note.forbidsAck(id)) {
          preAbort(word);
        }
        return Optional.of(new SequencerEvent.PartnerAborted(id));
      }
      case TerminationResponse.Unknown _ -> instance.promiseBindsUntil = Optional.of(now);
      case TerminationResponse.Commit _, TerminationResponse.Abort _ -> {}
    }
    return Optional.empty();
  }

  private boolean isPartners(PartnerStatement word, PairInstance instance, Kind kind) {
    return word.kind() == kind && instance.isSubjectOf(word) && rules.signatures().isSigned(word);
  }

  private boolean isLeaders(PreCommit record, PairInstance instance) {
    return record.instance().equals(instance.id)
        && record.bundleHash().equals(instance.bundle)
        && rules.signatures().isLeaders(record.statement(), record.signature());
  }

  /** T5: responds to a partner's promise. */
  public TerminationResponse respond(TerminationRequest request, Instant now) {
    var promise = request.promise();
    var id = promise.instance();
    // No pre-abort may lie far ahead, because it keeps the rollup from voting until then.
    if (!rules.signatures().isAuthentic(request, rules.chain())
        || id.slot().isAfter(rules.schedule().slotAt(now).next().next())) {
      return new TerminationResponse.Unknown();
    }
    var outcome = outcomes.responseTo(promise);
    if (outcome.isPresent()) {
      return outcome.get();
    }
    if (!note.forbidsAck(id) && mayPreAbort(promise)) {
      preAbort(promise);
    }
    return note.promiseIn(id)
        .filter(it -> it.bundle().equals(promise.bundle()) && it.from().equals(promise.from()))
        .<TerminationResponse>map(_ ->
            new TerminationResponse.Abort(
                new PartnerStatement(Kind.PRE_ABORT, id, promise.bundle(), rules.chain())))
        .orElseGet(TerminationResponse.Unknown::new);
  }

  private boolean mayPreAbort(PartnerStatement promise) {
    var id = promise.instance();
    var instance = undecided(id).filter(it -> it.isSubjectOf(promise));
    if (instance.filter(it -> it.hasVoted).isPresent()) {
      return !instance.get().hasAcked;
    }
    if ((instance.isEmpty() && !isUnread(id)) || isInherited(id) || !process.isSoleVoter()) {
      return false;
    }
    // A process that has lost the lead without noticing adds no block.
    var first = asked.filter(it -> it.instance().equals(id)).orElse(new Asked(id, process.head()));
    asked = Optional.of(first);
    return process.head().compareTo(first.head()) > 0;
  }

  private void preAbort(PartnerStatement promise) {
    store(note.with(promise));
    send(new PreCommitResponse.PreAbort(rules.chain(), promise));
  }

  private void store(TerminationNote next) {
    note = next;
    effects.accept(new SequencerEffect.WriteTerminationNote(next));
  }

  private void send(PreCommitResponse response) {
    effects.accept(new SequencerEffect.Send(process.term(), response));
  }

  private boolean isInherited(InstanceId id) {
    return id.compareTo(inheritedUpTo) <= 0;
  }

  private boolean isUnread(InstanceId id) {
    return latest.filter(it -> it.id.compareTo(id) >= 0).isEmpty();
  }

  private Optional<PairInstance> find(InstanceId id) {
    return latest.filter(it -> it.id.equals(id));
  }

  private Optional<PairInstance> undecided(InstanceId id) {
    return find(id).filter(it -> !it.isDecided);
  }
}
