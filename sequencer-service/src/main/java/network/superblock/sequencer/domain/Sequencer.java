package network.superblock.sequencer.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.sequencer.domain.api.JournalEntry;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEffect.Report;
import network.superblock.sequencer.domain.api.SequencerEffect.Send;
import network.superblock.sequencer.domain.api.SequencerEvent;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.BlockDue;
import network.superblock.sequencer.domain.api.SequencerInput.BlockFetched;
import network.superblock.sequencer.domain.api.SequencerInput.ClaimRead;
import network.superblock.sequencer.domain.api.SequencerInput.ClientResponded;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerInput.HistoryRead;
import network.superblock.sequencer.domain.api.SequencerInput.LeavingChanged;
import network.superblock.sequencer.domain.api.SequencerInput.NextBlockPlanned;
import network.superblock.sequencer.domain.api.SequencerInput.OwnRecordRead;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.api.SequencerInput.Ticked;
import network.superblock.sequencer.domain.api.SequencerInput.VerdictRead;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.api.SequencerStatus;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.chain.OpNodeBlocks;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.opstack.OpBlocks;
import network.superblock.sequencer.domain.standalone.StandaloneBlocks;
import network.superblock.sequencer.domain.termination.Termination;
import network.superblock.sequencer.domain.voting.BundleParticipation.PendingCancellation;
import network.superblock.sequencer.domain.voting.BundleParticipation.Taken;

/**
 * One rollup's sequencer. It processes inputs one at a time and returns effects; it has no clock
 * and does no I/O. Confined to one thread. See docs/spec/sequencer.md, "The sequencer".
 *
 * <p>Each input goes to one of three independent parts. {@link SequencerRecovery} replays the
 * topics at startup and claims the sequencer role. {@link SequencerTable} is the state machine, Q1
 * to Q10. {@link ClientScheduler} issues commands to the execution client. Recovery and the
 * scheduler notify the state machine with a {@link SequencerEvent}. So does {@link Termination},
 * which finishes an instance with the partner.
 */
public final class Sequencer {

  /** The publisher counts as unresponsive after one slot plus this long without a record. */
  private static final Duration PUBLISHER_GRACE = Duration.ofSeconds(3);

  private final SequencerRules rules;
  private final RollupBlocks blocks;
  private final Optional<OpNodeBlocks> opNode;
  private final OutstandingXts outstanding;
  private final SequencerRecovery recovery;
  private final Termination termination;
  private final SequencerTable table;
  private final ClientScheduler client;
  private final List<SequencerEffect> effects = new ArrayList<>();
  private boolean hasReadHistory;

  private Instant lastRecordAt = Instant.MIN;
  private Optional<Instant> wakeAt = Optional.empty();

  /**
   * Starts from the execution client's head and its timestamp. The sequencer produces blocks
   * immediately, and sends them once it has replayed the topics.
   *
   * @param sent the sent blocks that earlier processes persisted. The caller must durably add each
   *     block before sending it
   * @param journal the entries that earlier processes have left in the journal
   */
  public Sequencer(
      SequencerRules rules,
      BlockRef head,
      Instant timestamp,
      RecentHeads sent,
      List<JournalEntry> journal,
      TerminationNote note) {
    this.rules = rules;
    this.outstanding = new OutstandingXts(rules, this::report);
    if (rules.op().isPresent()) {
      var op = new OpBlocks(rules, head, timestamp, outstanding, this::send, effects::add);
      this.blocks = op;
      this.opNode = Optional.of(op);
    } else {
      var next = new NextBlock(head, timestamp, Duration.ZERO);
      this.blocks =
          new StandaloneBlocks(rules, next, sent, journal, outstanding, this::send, effects::add);
      this.opNode = Optional.empty();
    }
    blocks.outbox().history().load(sent);
    this.recovery = new SequencerRecovery(rules, blocks, outstanding, effects::add);
    this.termination = new Termination(rules, note, new ThisProcess(), effects::add);
    this.table =
        new SequencerTable(rules, blocks, outstanding, termination, this::send, this::report);
    this.client = new ClientScheduler(blocks, effects::add);
  }

  /** Processes a sequencer input, and returns the effects for the service to execute in order. */
  public List<SequencerEffect> on(SequencerInput input, Instant now) {
    if (recovery.isReplaced()) {
      return List.of();
    }
    client.expire(now).ifPresent(event -> table.on(event, now));
    dispatch(input, now);
    wakeAt = recovery.isReplaced() ? Optional.empty() : advance(now);
    var todo = List.copyOf(effects);
    effects.clear();
    return todo;
  }

  /** Returns when the sequencer needs its next timer tick, if at all. */
  public Optional<Instant> wakeAt() {
    return wakeAt;
  }

  /**
   * Returns whether the sequencer has drained and may stop: no vote awaits a decision, and all
   * committed xTs, including those of earlier processes, are in accepted blocks.
   */
  public boolean mayLeave() {
    if (recovery.isReading()) {
      return hasReadHistory && !(recovery.awaitsClaim() && recovery.mayOweXts()) && isAtRest();
    }
    return !(table.state() instanceof BuildingLocked(Taken _))
        && !(table.state() instanceof BuildingLocked(PendingCancellation _))
        && outstanding.ids().isEmpty()
        && isAtRest();
  }

  /** Returns whether op-node's next getPayload may get the execution client's own block. */
  public boolean needsClientsBlock() {
    return opNode.map(OpNodeBlocks::needsClientsBlock).orElse(false);
  }

  /** Returns whether this process holds the sequencer role, and so may have records to send. */
  public boolean holdsClaim() {
    return !recovery.isReading() && !recovery.isReplaced();
  }

  public SequencerStatus status(Instant now) {
    var isFollowing = shownState().equals(new Waiting(SequencerState.WaitReason.FOLLOWING));
    var whyHeld = opNode.flatMap(op -> op.whyHeld(table.state(), now));
    return new SequencerStatus(
        shownState(),
        blocks.head(),
        blocks.next().timestamp(),
        opNode.map(OpNodeBlocks::closedBlocks).orElse(Set.of()),
        whyHeld.or(() -> outOfSync(now)),
        whyHeld.isPresent(),
        outstanding.ids(),
        isFollowing ? 0 : blocks.outbox().countUnsent(blocks.head()),
        blocks.outbox().countAwaitingVerdict(),
        blocks.outbox().rejection(),
        blocks.waiting());
  }

  private void dispatch(SequencerInput input, Instant now) {
    if (input instanceof SlotRecordRead(var record)) {
      lastRecordAt = now;
      termination.read(record);
    }
    if (input instanceof OwnRecordRead(var term, Vote vote)) {
      termination.read(term, vote);
    }
    if (input instanceof SlotRecordRead(SlotRecord.Opens opens)) {
      recovery.open(opens.opening());
    }
    switch (input) {
      case SlotRecordRead(var record) when recovery.isReading() -> recovery.read(record);
      case OwnRecordRead e -> recovery.read(e);
      case HistoryRead _ -> hasReadHistory = true;
      case ClaimRead e -> {
        if (!e.claim().process().equals(rules.process())) {
          opNode.ifPresent(OpNodeBlocks::noteClaimOfAnother);
        }
        recovery.read(e, now).ifPresent(event -> table.on(event, now));
      }

      case SlotRecordRead e -> table.on(e, now);
      case VerdictRead e -> table.on(e, now);
      case BlockDue e -> table.on(e, now);

      case NextBlockPlanned(var attributes) ->
          opNode.ifPresentOrElse(
              op -> op.plan(attributes, now), () -> blocks.next().plan(attributes));
      case BlockFetched(var block) -> blocks.onBlockFetched(block);
      case ClientResponded e -> client.responded(e, now).ifPresent(event -> table.on(event, now));
      case SequencerInput.ForkAhead e -> table.on(e, now);
      case LeavingChanged e -> table.on(e, now);
      case SequencerInput.Stopping _ -> table.on(new LeavingChanged(true), now);
      case SequencerInput.PartnerCalled(var number, var request) -> {
        var response = termination.respond(request, now);
        effects.add(new SequencerEffect.RespondToPartner(number, response));
      }
      case SequencerInput.PartnerResponded(var instance, var response) ->
          termination
              .read(instance, response, now)
              .ifPresent(outcome -> {
                opNode.ifPresent(OpNodeBlocks::notePartnersOutcome);
                table.on(outcome, now);
              });
      case HeadChosen e -> {
        if (requireOpNode().isMadeByAnother(e)) {
          recovery.doubtClaim();
        }
        requireOpNode().onForkChoice(e);
      }
      case PayloadRequested e -> requireOpNode().request(e, now);
      case Ticked _ -> {}
    }
  }

  /** Advances recovery, voting and block production, and returns when the next timer expires. */
  private Optional<Instant> advance(Instant now) {
    // Under op-conductor, only the process whose op-node leads may claim the sequencer role.
    if (hasReadHistory && isSequencing()) {

      recovery.claim(now);
    }
    opNode.ifPresent(op -> op.raiseEvents(table.state(), event -> table.on(event, now), now));
    if (hasReadHistory && !recovery.awaitsClaim()) {
      blocks.finishRecovery(table.state(), now);
    }
    table.on(new Ticked(), now);
    if (hasReadHistory) {
      termination.advance(table.state(), now);
    }
    client.advance(table.state(), now);
    // Record on disk that a vote may be pending before any vote is sent.
    opNode.flatMap(op -> op.noteToWrite(table.state())).ifPresent(effects::addFirst);
    return Stream.of(table.wakeTimes(), termination.wakeTimes(), client.wakeTimes())
        .flatMap(times -> times)
        .filter(time -> time.isAfter(now))
        .min(Instant::compareTo);
  }

  /**
   * Returns the state shown to operators. An op-conductor follower is shown as following, although
   * the state machine treats it as still replaying the topics.
   */
  private SequencerState shownState() {
    return hasReadHistory && recovery.isReading() && !isSequencing()
        ? new Waiting(SequencerState.WaitReason.FOLLOWING)
        : table.state();
  }

  private Optional<String> outOfSync(Instant now) {
    if (recovery.isReplaced()) {
      return Optional.of("another process is the rollup's sequencer");
    }
    if (shownState() instanceof Waiting(var reason)) {
      return Optional.of(reason.text());
    }
    return lastRecordAt.isBefore(now.minus(rules.schedule().duration()).minus(PUBLISHER_GRACE))
        ? Optional.of("the publisher has been unresponsive since " + lastRecordAt)
        : Optional.empty();
  }

  private boolean isSequencing() {
    return opNode.map(OpNodeBlocks::isSequencing).orElse(true);
  }

  private boolean isAtRest() {
    return opNode.map(OpNodeBlocks::isAtRest).orElse(true);
  }

  private OpNodeBlocks requireOpNode() {
    return opNode.orElseThrow(
        () -> new IllegalStateException("a standalone rollup has no op-node"));
  }

  private void send(ProtocolMessage message) {
    effects.add(new Send(recovery.term(), message));
  }

  private void report(SequencerAlert alert) {
    effects.add(new Report(alert));
  }

  private final class ThisProcess implements Termination.OwnProcess {

    @Override
    public Term term() {
      return recovery.term();
    }

    @Override
    public BlockNumber head() {
      return blocks.head().number();
    }

    @Override
    public boolean isSoleVoter() {
      return holdsClaim()
          && !recovery.awaitsClaim()
          && opNode.map(OpNodeBlocks::isSoleProducer).orElse(true);
    }
  }
}
