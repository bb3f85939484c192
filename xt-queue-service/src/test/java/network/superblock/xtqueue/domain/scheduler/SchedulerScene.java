package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.scheduler.planning.ToyRollups;
import network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind;
import network.superblock.xtqueue.domain.status.OpenSlot;
import network.superblock.xtqueue.domain.status.XtEntry;
import network.superblock.xtqueue.domain.status.XtEventApplier;
import network.superblock.xtqueue.domain.status.XtLifecycle;
import network.superblock.xtqueue.domain.status.XtStatus;

/**
 * Runs a scheduler with a store in memory, toy rollups that respond at once, and a scripted log.
 */
final class SchedulerScene implements OfferScheduler.Store {

  static final ChainId A = new ChainId(1);
  static final ChainId B = new ChainId(2);
  static final ChainId C = new ChainId(3);
  static final ChainId D = new ChainId(4);

  // These say whether reputation covers an xT.
  static final boolean GOOD = true;
  static final boolean NEWCOMER = false;

  private static final OfferRules RULES = new OfferRules(1024, 256);

  final Set<XtId> marked = new HashSet<>();
  final List<XtId> aborted = new ArrayList<>();
  final List<XtId> simulatedSolo = new ArrayList<>();
  final Set<XtId> prepared = new HashSet<>();
  final List<XtId> cancelled = new ArrayList<>();
  final List<ProtocolMessage> written = new ArrayList<>();

  /** These rollups give no response. */
  final Set<ChainId> down = new HashSet<>();

  /** These rollups announce a block, but run no round. */
  final Set<ChainId> withoutNode = new HashSet<>();

  LegPolicy policy = LegPolicy.DEFAULT;
  XtTraffic traffic = XtTraffic.OPEN;
  Instant now = Instant.ofEpochSecond(1_000);
  Duration timeOfAPlan = Duration.ZERO;
  Runnable duringAPlan = () -> {};
  OfferScheduler scheduler;

  // The xTs that are submitted from now on get this reputation, and rank as if they had come
  // earlier.
  long reputationOfCovered = 10_000_000;
  Duration headStart = Duration.ZERO;

  /** The xTs that are submitted from now on expire after this time. */
  Duration lifetime = Duration.ofHours(1);

  /** The xTs that are submitted from now on have this caller, and not each its own. */
  Optional<String> caller = Optional.empty();

  /** The planners of all plans so far. */
  final List<BundlePlanner> plans = new ArrayList<>();

  /** A plan with one of these xTs gets no response for 3 s, and then fails. */
  final Set<XtId> tooSlowInPlans = new HashSet<>();

  final ToyRollups rollups = new ToyRollups();
  private final Map<XtId, WindowXt> waiting = new LinkedHashMap<>();

  private OpenSlot slot = new OpenSlot(new Slot(1), new TreeSet<>(List.of(A, B, C, D)));
  private int signers;

  SchedulerScene() {
    scheduler = new OfferScheduler(RULES, this, slot);
  }

  void takeOver() {
    scheduler = new OfferScheduler(RULES, this, slot);
  }

  XtId submit(boolean covered, Kind kind) {
    return submit(covered, kind, 100_000, B, ++signers);
  }

  XtId submit(boolean covered, Kind kind, long gas, ChainId partner) {
    return submit(covered, kind, gas, partner, ++signers);
  }

  XtId submit(boolean covered, Kind kind, long gas, ChainId partner, int signer) {
    return submit(covered, rollups.xt(kind, gas, A, partner), signer);
  }

  XtId submit(boolean covered, ChainId asking, ChainId responding) {
    return submit(covered, rollups.xt(Kind.ASKING, 100_000, asking, responding), ++signers);
  }

  private XtId submit(boolean covered, XtRequest xt, int signer) {
    var address = Address.fromHex("%040x".formatted(signer));
    var rank = now.minus(headStart).toEpochMilli() * 1000 + waiting.size();
    var reputation = covered ? reputationOfCovered : 0;
    waiting.put(
        xt.id(),
        new WindowXt(
            xt,
            rank,
            now.plus(lifetime),
            List.of(address),
            List.of(address),
            CallerName.parse(caller.orElse(address.toString())),
            covered,
            reputation,
            true));
    return xt.id();
  }

  /** Lets the scheduler work until it waits for the log or for the time. Returns its new offers. */
  List<XtOffer> settle() {
    var before = written.size();
    List<PlanningTask> tasks;
    do {
      tasks = nextTasks();
      tasks.forEach(this::run);
    } while (!tasks.isEmpty());
    return written.subList(before, written.size()).stream()
        .filter(XtOffer.class::isInstance)
        .map(XtOffer.class::cast)
        .toList();
  }

  /** Lets the scheduler decide once, and returns the tasks that it starts without running them. */
  List<PlanningTask> nextTasks() {
    scheduler.refill(traffic, now);
    written.addAll(scheduler.advance(now));
    return scheduler.takeTasks();
  }

  /** Returns the one offer that the scheduler makes now. */
  XtOffer offer() {
    var offers = settle();
    if (offers.size() != 1) {
      throw new AssertionError("there are " + offers.size() + " offers");
    }
    return offers.getFirst();
  }

  void pass(long millis) {
    now = now.plusMillis(millis);
  }

  void nextBlock() {
    now = Instant.ofEpochSecond(now.getEpochSecond() + 1);
  }

  void run(PlanningTask task) {
    switch (task) {
      case PlanningTask.Announce(var chain) when down.contains(chain) ->
          scheduler.failed(task, Optional.of(chain), now);
      case PlanningTask.Announce(var chain) ->
          scheduler.announced(chain, ToyRollups.blockAt(now, policy, rollups.baseFee), now, now);
      case PlanningTask _ when !withoutNode.isEmpty() ->
          scheduler.failed(task, withoutNode.stream().findFirst(), now);
      case PlanningTask.Plan(var planner)
          when !Collections.disjoint(tooSlowInPlans, planner.seeds().keySet()) -> {
        pass(3_000);
        scheduler.failed(task, Optional.of(A), now);
      }
      case PlanningTask.Plan(var planner) -> {
        rollups.run(planner, now);
        plans.add(planner);
        duringAPlan.run();
        now = now.plus(timeOfAPlan);
        scheduler.finished(task, now);
      }
      case PlanningTask.SoloSimulation(var xt, var planner, _) -> {
        simulatedSolo.add(xt.id());
        rollups.run(xt.id(), planner);
        scheduler.finished(task, now);
      }
    }
  }

  void commit(XtOffer offer) {
    commit(offer, ToyRollups.blockAt(now).parent());
  }

  void commit(XtOffer offer, BlockRef parent) {
    var candidate = new CandidateRef(parent.number().next(), Hash32.ZERO, parent.hash());
    var ballot = new Ballot.Commit(candidate, Digests.NONE, MailboxRoots.EMPTY, Hash32.ZERO);
    var votes = new TreeMap<ChainId, Decision.CountedVote>();
    for (var chain : offer.bundle().chains()) {
      votes.put(chain, new Decision.CountedVote(VoteNumber.NONE.next(), ballot));
    }
    var ids = offer.bundle().ids();
    waiting.keySet().removeAll(ids);
    var end = new XtStatus.Committed(XtStatus.XtBlocks.none(offer.earliest()));
    decide(offer, new Decision.Commit(votes), unmark(ids, end));
  }

  /** Has the bundle's last rollup vote against it. All its xTs go on waiting. */
  void refuse(XtOffer offer, VoteRefusal.Cause cause, XtId... blamed) {
    var reason =
        new AbortReason.VotedDown(offer.bundle().chains().last(), new VoteRefusal(cause, ""));
    decide(offer, new Decision.Abort(reason, List.of(blamed)), List.of());
  }

  void abort(XtOffer offer, AbortReason reason) {
    decide(offer, Decision.abort(reason), List.of());
  }

  void timeOut(XtOffer offer) {
    pass(3_000);
    var unresponsive = new TreeSet<>(List.of(offer.bundle().chains().last()));
    abort(offer, new AbortReason.TimedOut(unresponsive));
  }

  private void decide(XtOffer offer, Decision decision, List<XtEventApplier.XtChange> changes) {
    var instance = new InstanceId(slot.slot(), slot.next());
    slot = new OpenSlot(slot.slot(), slot.chains(), slot.next().next());
    var start = new SlotRecord.StartSc(instance, offer.bundle());
    var end = new SlotRecord.Decided(instance, offer.bundle().ids(), decision);
    scheduler.applied(List.of(start, end), changes, now);
  }

  void nextSlot() {
    slot = new OpenSlot(slot.slot().next(), slot.chains());
    var heads = new TreeMap<ChainId, BlockRef>();
    slot.chains().forEach(chain -> heads.put(chain, ToyRollups.blockAt(now).parent()));
    var opening =
        new SlotOpening(
            slot.slot(),
            SlotOpening.VERSION,
            heads,
            new L1BlockRef(0, Hash32.ZERO),
            InputOffsets.NONE,
            Ledger.genesis(Hash32.ZERO));
    var changes = unmark(List.copyOf(marked), new XtStatus.Queued(0));
    scheduler.applied(List.of(new SlotRecord.StartSlot(opening)), changes, now);
  }

  private List<XtEventApplier.XtChange> unmark(List<XtId> ids, XtStatus status) {
    marked.removeAll(ids);
    var constraints = new XtLifecycle.XtConstraints(new TreeSet<>(), Instant.MAX);
    return ids.stream()
        .map(id -> new XtEntry(0, id, constraints, status, Optional.empty(), false))
        .map(entry -> new XtEventApplier.XtChange(entry, entry, List.of()))
        .toList();
  }

  @Override
  public List<WindowXt> offered(Slot open) {
    return marked.stream().map(id -> requireNonNull(waiting.get(id))).toList();
  }

  @Override
  public List<XtId> toCancel(Slot open) {
    return cancelled;
  }

  @Override
  public List<WaitingXt> candidates(List<OfferScheduler.CandidateQuery> rooms, Instant time) {
    return waiting.values().stream()
        .filter(it -> !marked.contains(it.request().id()))
        .map(it ->
            new WaitingXt(
                it.request().id(), it.rank(), it.request().chains(), it.covered(), it.caller()))
        .toList();
  }

  @Override
  public List<WindowXt> mark(List<XtId> xts, Slot open) {
    marked.addAll(xts);
    return xts.stream().map(id -> requireNonNull(waiting.get(id))).toList();
  }

  @Override
  public Optional<List<MailboxMessage>> prepared(XtRequest xt) {
    return prepared.remove(xt.id()) ? Optional.of(List.of()) : Optional.empty();
  }

  @Override
  public void abort(XtId xt, AbortReason reason, Instant time) {
    aborted.add(xt);
    waiting.remove(xt);
    marked.remove(xt);
  }
}
