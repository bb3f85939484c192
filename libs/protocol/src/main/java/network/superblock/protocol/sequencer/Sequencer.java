package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.sequencer.SequencerEffect.Report;
import network.superblock.protocol.sequencer.SequencerEffect.Send;
import network.superblock.protocol.sequencer.SequencerInput.BlockDue;
import network.superblock.protocol.sequencer.SequencerInput.BlockFetched;
import network.superblock.protocol.sequencer.SequencerInput.CircReceived;
import network.superblock.protocol.sequencer.SequencerInput.ClaimRead;
import network.superblock.protocol.sequencer.SequencerInput.ClientAnswered;
import network.superblock.protocol.sequencer.SequencerInput.HeadChosen;
import network.superblock.protocol.sequencer.SequencerInput.HistoryRead;
import network.superblock.protocol.sequencer.SequencerInput.LeavingChanged;
import network.superblock.protocol.sequencer.SequencerInput.NextBlockPlanned;
import network.superblock.protocol.sequencer.SequencerInput.OwnRecordRead;
import network.superblock.protocol.sequencer.SequencerInput.PayloadRequested;
import network.superblock.protocol.sequencer.SequencerInput.SlotRecordRead;
import network.superblock.protocol.sequencer.SequencerInput.Ticked;
import network.superblock.protocol.sequencer.SequencerInput.VerdictRead;
import network.superblock.protocol.sequencer.SequencerState.BuildingLocked;
import network.superblock.protocol.sequencer.SequencerState.Waiting;

/**
 * One rollup's sequencer. It takes one input after the other and says what must be done; it has no
 * clock and does no I/O. Confined to one thread. See docs/protocol.md, "The sequencer".
 *
 * <p>It passes each input to one of three parts. {@link SequencerRecovery} reads the topics after a
 * start and claims the rollup. {@link SequencerTable} holds the state and the rows Q1 to Q10.
 * {@link ClientScheduler} gives the execution client its orders. The parts do not know each other:
 * the first and the last tell the table what has happened by a {@link SequencerEvent}. After each
 * input {@link IdleReporter} looks at the state, for Q11.
 */
public final class Sequencer {

  /** The leader writes at least once a slot, and may be this late. */
  private static final Duration LATENESS = Duration.ofSeconds(3);

  private final SequencerRules rules;
  private final RollupBlocks blocks;
  private final OutstandingXts outstanding;
  private final SequencerRecovery recovery;
  private final SequencerTable table;
  private final ClientScheduler client;
  private final IdleReporter idle;
  private final List<SequencerEffect> effects = new ArrayList<>();
  private Instant heardAt = Instant.MIN;
  private Optional<Instant> wakeAt = Optional.empty();

  /**
   * Starts from the execution client's head and that block's timestamp. It makes blocks at once,
   * and sends them after it has read the topics.
   */
  public Sequencer(SequencerRules rules, BlockRef head, Instant timestamp) {
    this.rules = rules;
    this.blocks = new RollupBlocks(rules, head, timestamp);
    this.outstanding = new OutstandingXts(rules.chain());
    this.recovery = new SequencerRecovery(rules, blocks, outstanding, effects::add);
    this.table = new SequencerTable(rules, blocks, outstanding, this::send, this::report);
    this.client = new ClientScheduler(rules.chain(), blocks, this::send, effects::add);
    this.idle = new IdleReporter(rules.chain(), this::send);
  }

  /** Takes an input and returns the effects, in the order in which to carry them out. */
  public List<SequencerEffect> on(SequencerInput input, Instant now) {
    if (recovery.isReplaced()) {
      return List.of();
    }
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

  /** Says whether no vote is open and accepted blocks hold all committed xTs. */
  public boolean mayLeave() {
    return !recovery.isReading()
        && !(table.state() instanceof BuildingLocked)
        && outstanding.ids().isEmpty();
  }

  public SequencerStatus status(Instant now) {
    return new SequencerStatus(
        table.state(),
        blocks.head(),
        blocks.next().timestamp(),
        outOfStep(now),
        outstanding.ids(),
        blocks.countKeptBack(),
        blocks.countUnjudged(),
        blocks.rejection());
  }

  private void dispatch(SequencerInput input, Instant now) {
    if (input instanceof SlotRecordRead) {
      heardAt = now;
    }
    switch (input) {
      case SlotRecordRead(var record) when recovery.isReading() -> recovery.read(record);
      case OwnRecordRead e -> recovery.read(e);
      case HistoryRead _ -> recovery.claim(now);
      case ClaimRead e -> recovery.read(e, now).ifPresent(event -> table.on(event, now));

      case SlotRecordRead e -> table.on(e, now);
      case CircReceived e -> table.on(e, now);
      case VerdictRead e -> table.on(e, now);
      case BlockDue e -> table.on(e, now);

      case NextBlockPlanned(var attributes) -> blocks.next().plan(attributes);
      case BlockFetched(var block) -> blocks.know(block);
      case ClientAnswered e -> client.answered(e, now).ifPresent(event -> table.on(event, now));
      case LeavingChanged e -> table.on(e, now);
      case HeadChosen _, PayloadRequested _, Ticked _ -> {}
    }
  }

  /** Does what the state and the time ask for, after any input. Returns when to do so again. */
  private Optional<Instant> advance(Instant now) {
    table.on(new Ticked(), now);
    client.advance(table.state(), outstanding, now);
    idle.advance(table.state(), now);
    return Stream.of(table.alarms(), client.alarms(), idle.alarms())
        .flatMap(alarms -> alarms)
        .filter(alarm -> alarm.isAfter(now))
        .min(Instant::compareTo);
  }

  private Optional<String> outOfStep(Instant now) {
    if (recovery.isReplaced()) {
      return Optional.of("another process is the rollup's sequencer");
    }
    if (table.state() instanceof Waiting(var reason)) {
      return Optional.of(reason.text());
    }
    return heardAt.isBefore(now.minus(rules.schedule().duration()).minus(LATENESS))
        ? Optional.of("the publisher is silent since " + heardAt)
        : Optional.empty();
  }

  private void send(ProtocolMessage message) {
    effects.add(new Send(recovery.term(), message));
  }

  private void report(SequencerAlert alert) {
    effects.add(new Report(alert));
  }
}
