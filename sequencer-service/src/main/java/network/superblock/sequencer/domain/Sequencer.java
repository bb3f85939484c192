package network.superblock.sequencer.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.sequencer.domain.api.OpRules;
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
import network.superblock.sequencer.domain.api.SequencerInput.ClientAnswered;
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
import network.superblock.sequencer.domain.chain.OpNodeBlocks;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.opstack.OpBlocks;
import network.superblock.sequencer.domain.standalone.ClockBlocks;
import network.superblock.sequencer.domain.voting.BundleParticipation.Taken;
import network.superblock.sequencer.domain.voting.BundleParticipation.Unanswered;

/**
 * One rollup's sequencer. It takes one input after the other and says what must be done; it has no
 * clock and does no I/O. Confined to one thread. See docs/spec/sequencer.md, "The sequencer".
 *
 * <p>It passes each input to one of three parts. {@link SequencerRecovery} reads the topics after a
 * start and claims the rollup. {@link SequencerTable} holds the state and the rows Q1 to Q10.
 * {@link ClientScheduler} gives the execution client its commands. The parts do not know each
 * other: the first and the last tell the table what has happened by a {@link SequencerEvent}.
 */
public final class Sequencer {

  /** The leader writes at least once a slot, and may be this late. */
  private static final Duration LATENESS = Duration.ofSeconds(3);

  private final SequencerRules rules;
  private final RollupBlocks blocks;
  private final Optional<OpNodeBlocks> opNode;
  private final OutstandingXts outstanding;
  private final SequencerRecovery recovery;
  private final SequencerTable table;
  private final ClientScheduler client;
  private final List<SequencerEffect> effects = new ArrayList<>();
  private boolean hasReadHistory;

  private Instant heardAt = Instant.MIN;
  private Optional<Instant> wakeAt = Optional.empty();

  /**
   * Starts from the execution client's head and that block's timestamp. It makes blocks at once,
   * and sends them after it has read the topics.
   *
   * @param sent what earlier processes have stored. The caller must add each block to it, durably,
   *     before it sends that block
   */
  public Sequencer(SequencerRules rules, BlockRef head, Instant timestamp, RecentHeads sent) {
    this.rules = rules;
    this.outstanding = new OutstandingXts(rules, this::report);
    if (rules.op().isPresent()) {
      var op = new OpBlocks(rules, head, timestamp, outstanding, this::send, effects::add);
      this.blocks = op;
      this.opNode = Optional.of(op);
    } else {
      this.blocks = new ClockBlocks(rules, head, timestamp, outstanding, this::send, this::report);
      this.opNode = Optional.empty();
    }
    blocks.outbox().history().recall(sent);
    this.recovery = new SequencerRecovery(rules, blocks, outstanding, effects::add);
    this.table = new SequencerTable(rules, blocks, outstanding, this::send, this::report);
    this.client = new ClientScheduler(blocks, effects::add);
  }

  /** Takes an input and returns the effects, in the order in which to carry them out. */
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

  /** Returns when it needs the next {@link SequencerInput.Ticked}, if it needs one. */
  public Optional<Instant> wakeAt() {
    return wakeAt;
  }

  /**
   * Says whether the process may stop or leave the mode {@code on}: no vote is open, and accepted
   * blocks hold all committed xTs. A process that has not claimed the rollup has cast no vote, and
   * only needs to have read that no earlier one owes anything.
   */
  public boolean mayLeave() {
    if (recovery.isReading()) {
      return hasReadHistory && !(recovery.awaitsClaim() && recovery.mayOweXts()) && isAtRest();
    }
    return !(table.state() instanceof BuildingLocked(Taken _))
        && !(table.state() instanceof BuildingLocked(Unanswered _))
        && outstanding.ids().isEmpty()
        && isAtRest();
  }

  /** Says whether the answer to op-node's next getPayload may be the client's own block. */
  public boolean needsClientsBlock() {
    return opNode.map(OpNodeBlocks::needsClientsBlock).orElse(false);
  }

  /** Says whether this process has won the rollup. No other one has anything to deliver. */
  public boolean holdsClaim() {
    return !recovery.isReading() && !recovery.isReplaced();
  }

  public SequencerStatus status(Instant now) {
    // The leader of op-conductor sends the blocks, so a follower keeps none back.
    var isFollowing = shownState().equals(new Waiting(SequencerState.WaitReason.FOLLOWING));
    var whyHeld = opNode.flatMap(op -> op.whyHeld(table.state(), now));
    return new SequencerStatus(
        shownState(),
        blocks.head(),
        blocks.next().timestamp(),
        whyHeld.or(() -> outOfStep(now)),
        whyHeld.isPresent(),
        rules.op().flatMap(OpRules::maxBlockDelay),
        outstanding.ids(),
        isFollowing ? 0 : blocks.outbox().countUnsent(blocks.head()),
        blocks.outbox().countUnjudged(),
        blocks.outbox().rejection(),
        opNode.map(OpNodeBlocks::waiting).orElse(List.of()));
  }

  private void dispatch(SequencerInput input, Instant now) {
    if (input instanceof SlotRecordRead) {
      heardAt = now;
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
      case BlockFetched(var block) -> blocks.know(block);
      case ClientAnswered e -> client.answered(e, now).ifPresent(event -> table.on(event, now));
      case SequencerInput.ForkAhead e -> table.on(e, now);
      case LeavingChanged e -> table.on(e, now);
      case SequencerInput.Stopping _ -> {
        table.on(new LeavingChanged(true), now);
        opNode.ifPresent(OpNodeBlocks::stop);
      }
      case HeadChosen e -> {
        if (requireOpNode().isMadeByAnother(e)) {
          recovery.doubtClaim();
        }
        requireOpNode().choose(e);
      }
      case PayloadRequested e -> requireOpNode().request(e, now);
      case Ticked _ -> {}
    }
  }

  /** Does what the state and the time ask for, after any input. Returns when to do so again. */
  private Optional<Instant> advance(Instant now) {
    // Under op-conductor several processes read, and only the one whose op-node leads may claim.
    if (hasReadHistory && isSequencing()) {

      recovery.claim(now);
    }
    opNode.ifPresent(op -> op.raiseEvents(event -> table.on(event, now), now));
    if (hasReadHistory && !recovery.awaitsClaim()) {
      opNode.ifPresent(op -> op.learn(table.state(), now));
    }
    table.on(new Ticked(), now);
    client.advance(table.state(), now);
    // The note must be open before a vote of this very step leaves.
    opNode.flatMap(op -> op.noteToWrite(table.state())).ifPresent(effects::addFirst);
    return Stream.concat(table.alarms(), client.alarms())
        .filter(alarm -> alarm.isAfter(now))
        .min(Instant::compareTo);
  }

  /**
   * Returns the state that operators see. The table sees a follower of op-conductor as reading, but
   * operators must tell the two apart.
   */
  private SequencerState shownState() {
    return hasReadHistory && recovery.isReading() && !isSequencing()
        ? new Waiting(SequencerState.WaitReason.FOLLOWING)
        : table.state();
  }

  private Optional<String> outOfStep(Instant now) {
    if (recovery.isReplaced()) {
      return Optional.of("another process is the rollup's sequencer");
    }
    if (shownState() instanceof Waiting(var reason)) {
      return Optional.of(reason.text());
    }
    return heardAt.isBefore(now.minus(rules.schedule().duration()).minus(LATENESS))
        ? Optional.of("the publisher is silent since " + heardAt)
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
}
