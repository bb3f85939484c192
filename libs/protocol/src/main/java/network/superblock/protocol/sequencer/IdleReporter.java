package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ParticipantState.AwaitingMessage;
import network.superblock.protocol.sequencer.api.SequencerState;
import network.superblock.protocol.sequencer.api.SequencerState.BuildingLocked;
import network.superblock.protocol.sequencer.voting.BundleLegs;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Taken;

/**
 * Tells the leader when the running bundle needs no execution here. It reads the sequencer's state
 * and never changes it. See docs/protocol.md, Q11 and "Deadlock".
 */
final class IdleReporter {

  /** Most waits for a message or a decision are shorter, so they cost no record. */
  static final Duration PATIENCE = Duration.ofMillis(50);

  /** After this long without a report even a short wait gets one, to show that we answer (P5). */
  private static final Duration LONGEST_SILENCE = Duration.ofMillis(500);

  private final ChainId chain;
  private final Consumer<ProtocolMessage> topics;

  private Optional<BundleLegs> idleLegs = Optional.empty();
  private Optional<Instant> dueAt = Optional.empty();
  private Optional<Instant> silentSince = Optional.empty();
  private Optional<IdleReport> lastSent = Optional.empty();

  IdleReporter(ChainId chain, Consumer<ProtocolMessage> topics) {
    this.chain = chain;
    this.topics = topics;
  }

  /** Looks at the state after an input, and sends a report if one is due. */
  void advance(SequencerState state, Instant now) {
    if (!(state instanceof BuildingLocked(Taken taken))) {
      idleLegs = Optional.empty();
      dueAt = Optional.empty();
      silentSince = Optional.empty();
      return;
    }
    var since = silentSince.orElse(now);
    silentSince = Optional.of(since);
    var idle = Optional.of(taken.legs()).filter(legs -> !legs.needExecution());
    if (!idle.equals(idleLegs)) {
      idleLegs = idle;
      dueAt = idle.map(_ -> now.isBefore(since.plus(LONGEST_SILENCE)) ? now.plus(PATIENCE) : now);
    }
    if (dueAt.isPresent() && !now.isBefore(dueAt.get())) {
      dueAt = Optional.empty();
      send(reportOn(taken), now);
    }
  }

  /** The time at which {@link #advance} has a report to send, if there is one. */
  Stream<Instant> alarms() {
    return dueAt.stream();
  }

  private void send(IdleReport report, Instant now) {
    if (!lastSent.equals(Optional.of(report))) {
      lastSent = Optional.of(report);
      silentSince = Optional.of(now);
      topics.accept(report);
    }
  }

  private IdleReport reportOn(Taken taken) {
    var waiting = new ArrayList<AwaitingMessage>();
    for (var leg : taken.legs().all()) {
      if (leg instanceof AwaitingMessage awaiting) {
        waiting.add(awaiting);
      }
    }
    var legs =
        waiting.isEmpty()
            ? new IdleReport.Succeeded()
            : new IdleReport.Waiting(
                waiting.stream().map(each -> each.leg().xt()).toList(),
                VoteRefusal.waitingFor(waiting.getFirst().missing()));
    // A version stands for all before it, so both sides count alike once the latest has arrived.
    var counts = taken.legs().count(version -> version.round() + 1);
    return new IdleReport(taken.instance(), chain, counts, legs);
  }
}
