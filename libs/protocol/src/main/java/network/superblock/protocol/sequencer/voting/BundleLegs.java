package network.superblock.protocol.sequencer.voting;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.DoneReport;
import network.superblock.protocol.message.IdleReport.Counts;
import network.superblock.protocol.message.MailboxRecord;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.MessageVersion;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.Leg;
import network.superblock.protocol.scp.ParticipantState.AwaitingMessage;
import network.superblock.protocol.scp.ParticipantState.Executed;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.ParticipantState.Running;
import network.superblock.protocol.scp.ScpParticipant;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.TopXt;

/**
 * A rollup's legs of the running bundle. One trial block executes them all, in order. See
 * docs/protocol.md, "Bundles".
 *
 * @param inTurn whether a leg's result counts only after all earlier legs have succeeded
 * @param startedAt when the sequencer read the bundle's StartSC
 * @param deadline from when on the finished legs no longer wait for the others' messages
 * @param bindings one for each leg, in the same order
 * @param triedIn the blocks for which trials have executed the legs so far
 * @param revisingTrials how many of these trials have revised a message
 */
public record BundleLegs(
    List<Running> all,
    boolean inTurn,
    Instant startedAt,
    Instant deadline,
    List<LegBinding> bindings,
    Set<BlockAttributes> triedIn,
    int revisingTrials,
    DoneReports reports) {

  /** A change can pass from each leg to the next, one in each trial, until the timer runs out. */
  static final int MAX_REVISING_TRIALS = 3;

  public BundleLegs {
    all = List.copyOf(all);
    bindings = List.copyOf(bindings);
    triedIn = Set.copyOf(triedIn);
  }

  public static BundleLegs start(
      StartSc start, ChainId chain, Duration timer, BindingSource source, Instant now) {
    var bindings = start.bundle().xts().stream().map(xt -> source.of(xt, chain)).toList();
    var inTurn = start.bundle().inTurn();
    var deadline = now.plus(timer.dividedBy(4).multipliedBy(inTurn ? 3 : 2));
    var legs = start.bundle().xts().stream().map(xt -> Leg.of(start.instance(), chain, xt));
    return new BundleLegs(
        legs.<Running>map(ScpParticipant::start).toList(),
        inTurn,
        now,
        deadline,
        bindings,
        Set.of(),
        0,
        DoneReports.NONE);
  }

  /** Returns the {@link Bundle#hash() hash} of the bundle whose legs these are. */
  Hash32 hash() {
    var first = all.getFirst().leg();
    var chains = new TreeSet<>(first.peers());
    chains.add(first.chain());
    return Bundle.hashOf(chains, all.stream().map(each -> each.leg().xt()).toList());
  }

  /** Takes a peer's messages or its report. */
  public BundleLegs receiving(MailboxRecord record) {
    return switch (record) {
      case CircBatch batch -> receiving(batch.messages());
      case DoneReport report when all.getFirst().leg().peers().contains(report.source()) ->
          with(reports.receiving(report));
      case DoneReport _ -> this;
    };
  }

  /** Hands each message to the leg of its xT. Only legs that run together take a revision. */
  public BundleLegs receiving(List<CircMessage> messages) {
    var byXt = new LinkedHashMap<XtId, Running>();
    for (var leg : all) {
      byXt.put(leg.leg().xt(), leg);
    }
    for (var circ : messages) {
      if (runTogether() || circ.version().round() == 0) {
        byXt.computeIfPresent(
            circ.xt(), (_, leg) -> ScpParticipant.receive(leg, circ.message(), circ.version()));
      }
    }
    return with(List.copyOf(byXt.values()));
  }

  /** Forgets the results on the old head. A leg that waits runs again when its message comes. */
  public BundleLegs toExecuteAgain() {
    var legs = all.stream().map(leg -> leg instanceof Executed ? ScpParticipant.again(leg) : leg);
    return with(legs.toList());
  }

  BundleLegs with(List<Running> legs) {
    return new BundleLegs(
        legs, inTurn, startedAt, deadline, bindings, triedIn, revisingTrials, reports);
  }

  BundleLegs with(DoneReports next) {
    return new BundleLegs(
        all, inTurn, startedAt, deadline, bindings, triedIn, revisingTrials, next);
  }

  public BundleLegs afterTrialIn(BlockAttributes block) {
    var blocks = new HashSet<>(triedIn);
    blocks.add(block);
    return new BundleLegs(
        all, inTurn, startedAt, deadline, bindings, blocks, revisingTrials, reports);
  }

  /** Counts the trial if a message that it sends is a revision. */
  BundleLegs sending(List<CircMessage> messages) {
    return messages.stream().anyMatch(circ -> circ.version().round() > 0)
        ? new BundleLegs(
            all, inTurn, startedAt, deadline, bindings, triedIn, revisingTrials + 1, reports)
        : this;
  }

  boolean mayRevise() {
    return runTogether() && revisingTrials < MAX_REVISING_TRIALS;
  }

  /** Says whether neither a new head nor another leg can have changed what a leg does. */
  boolean areUndisturbed() {
    return triedIn.size() == 1 && !runTogether();
  }

  /** Says whether a leg may run while an earlier one waits, so that its messages can be stale. */
  boolean runTogether() {
    return !inTurn && all.size() > 1;
  }

  /** Finds the xTs whose binding keeps them out of a block with this timestamp, in order. */
  public SequencedMap<XtId, VoteRefusal> barredFrom(Instant timestamp, Instant now) {
    var barred = new LinkedHashMap<XtId, VoteRefusal>();
    for (var i = 0; i < all.size(); i++) {
      var xt = all.get(i).leg().xt();
      bindings.get(i).refusal(timestamp, now).ifPresent(refusal -> barred.put(xt, refusal));
    }
    return barred;
  }

  public boolean needExecution() {
    return all.stream()
        .takeWhile(leg -> !(inTurn && leg instanceof AwaitingMessage))
        .anyMatch(Executing.class::isInstance);
  }

  /** Returns the next trial's legs. A bundle in turn adds only one leg to those that have begun. */
  public List<TopXt> top() {
    var size = all.size();
    while (inTurn && size > 2 && !hasBegun(all.get(size - 2))) {
      size--;
    }
    return all.stream()
        .limit(size)
        .map(leg -> new TopXt(leg.leg(), leg.exchange().delivered()))
        .toList();
  }

  private static boolean hasBegun(Running leg) {
    return !(leg instanceof Executing)
        || !leg.exchange().delivered().isEmpty()
        || !leg.exchange().sent().isEmpty();
  }

  /** Adds up the weights of all legs' messages for each peer. */
  public SortedMap<ChainId, Counts> count(ToIntFunction<MessageVersion> weights) {
    var counts = new TreeMap<ChainId, Counts>();
    all.forEach(leg -> leg.exchange().countInto(counts, leg.leg().chain(), weights));
    return counts;
  }

  /** Lists a report for each peer that has revised a message since the last one. */
  public List<DoneReport> owedReports() {
    var leg = all.getFirst().leg();
    return count(MessageVersion::round).entrySet().stream()
        .filter(peer -> peer.getValue().received() > reports.sent().getOrDefault(peer.getKey(), 0))
        .map(peer ->
            new DoneReport(leg.instance(), leg.chain(), peer.getKey(), peer.getValue().received()))
        .toList();
  }

  /** Says whether a peer may still have a vote open that rests on a stale message of these legs. */
  public boolean awaitReport() {
    return count(MessageVersion::round).entrySet().stream()
        .anyMatch(
            peer -> peer.getValue().sent() > reports.received().getOrDefault(peer.getKey(), 0));
  }

  public boolean haveSucceeded() {
    return all.stream().allMatch(Executed.class::isInstance);
  }

  /** Returns the digests to vote with. Call it only when the legs {@link #haveSucceeded()}. */
  Digests digests() {
    return Digests.of(all.stream().map(leg -> ((Executed) leg).accesses()).toList());
  }

  /** Lists the xTs that wait for a message after the deadline. If most do, a peer is just slow. */
  public List<XtId> overdue(Instant now) {
    var areMostWaiting = 2 * all.stream().filter(Executed.class::isInstance).count() < all.size();
    if (now.isBefore(deadline) || (areMostWaiting && !inTurn)) {
      return List.of();
    }
    return all.stream()
        .filter(AwaitingMessage.class::isInstance)
        .map(leg -> leg.leg().xt())
        .toList();
  }
}
