package network.superblock.xtqueue.domain.scheduler.planning;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/**
 * Predicts the mailbox messages of one xT, or finds why it cannot commit. The caller simulates each
 * leg that {@link #next} returns on an execution client, always in the same block, and passes the
 * result in. Not thread-safe. See docs/spec/queue.md, "Solo simulation".
 *
 * <p>A leg runs again whenever its incoming messages have changed. Simulations are cheap because
 * they return only logs and revert data. A contract can hide a failed mailbox read from both, so
 * the planner rejects an xT only after tracing every leg.
 */
public final class Planner {

  /**
   * The most simulations of one leg: one per incoming message, and a second in case that message
   * adds a call to the leg.
   */
  static final int ROUNDS_PER_LEG = 2 * InboxLimits.MAX_MESSAGES;

  /** Kinds of leg failure, in order of precedence for the xT's abort reason. */
  private enum Blame {
    FAILED,
    COULD_NOT_TRY,
    NEEDS_AN_EARLIER_NONCE,
    MESSAGE_NEVER_SENT,
    WAITS_FOR_A_WAITING_LEG
  }

  private final SortedMap<ChainId, PlannedLeg> legs = new TreeMap<>();

  /** The xT's rollups, least recently simulated first. */
  private final SequencedSet<ChainId> simulationOrder = new LinkedHashSet<>();

  /**
   * Creates a planner for an xT on these rollups. It saves one simulation if the rollup that sends
   * the first message is listed first.
   */
  public Planner(List<ChainId> chains) {
    this(chains, List.of());
  }

  /** Creates a planner that starts from the xT's previously found messages, to save simulations. */
  Planner(List<ChainId> chains, List<MailboxMessage> seeds) {
    for (var chain : chains) {
      var own = seeds.stream().filter(it -> it.header().source().equals(chain));
      legs.put(chain, new PlannedLeg(own.toList()));
      simulationOrder.add(chain);
    }
  }

  /** Schedules another simulation of a changed leg. Adds the rollup to the xT if it is new. */
  public void runAgain(ChainId chain) {
    legs.computeIfAbsent(chain, _ -> new PlannedLeg(List.of())).forgetLastRound();
    simulationOrder.add(chain);
  }

  /** Assumes that this many calls at the start of a leg hide no read, so they need no trace. */
  public void assumeNoReads(ChainId chain, int calls) {
    leg(chain).callsWithoutReads = calls;
  }

  /** Returns the next leg to simulate, with its incoming messages; empty once planning is done. */
  public Optional<Round> next() {
    if (isOverBudget()) {
      return Optional.empty();
    }
    return first(this::isStale)
        .map(chain -> round(chain, leg(chain).isTraced()))
        .or(() -> first(this::mayHideMissingMessage).map(chain -> round(chain, true)));
  }

  /** Records the result of simulating one leg. */
  public void recordResult(Round round, SimulatedLeg response) {
    leg(round.chain()).recordRun(round, response);
    simulationOrder.addLast(round.chain());
  }

  /**
   * Simulates an xT's legs until the result is known. A leg whose only fault is its tips runs again
   * without that rule, so that its messages can reveal a failure that cheaper gas would not cure.
   * Such a failure comes first, because the xT would otherwise wait until it expires.
   */
  public void runAlone(
      Map<ChainId, AnnouncedBlock> blocks,
      BiFunction<Round, AnnouncedBlock, SimulatedLeg> simulation) {
    var unpaid = new TreeMap<ChainId, VoteRefusal>();
    for (var next = next(); next.isPresent(); next = next()) {
      var round = next.get();
      var block = requireNonNull(blocks.get(round.chain()));
      var response = simulation.apply(round, block);
      unpaid.remove(round.chain());
      if (response.result() instanceof Failed(var refusal)
          && !refusal.missingTip().equals(Wei.ZERO)) {
        unpaid.put(round.chain(), refusal);
        response = simulation.apply(round, block.with(block.policy().withoutTips()));
      }
      recordResult(round, response);
    }
    if (objection().isEmpty()) {
      unpaid.forEach(this::refuse);
    }
  }

  private Optional<ChainId> first(Predicate<ChainId> condition) {
    return simulationOrder.stream().filter(condition).findFirst();
  }

  private Round round(ChainId chain, boolean isTraced) {
    var partners = new TreeSet<>(legs.keySet());
    partners.remove(chain);
    return new Round(chain, partners, inboxOf(chain), isTraced);
  }

  private List<MailboxMessage> inboxOf(ChainId chain) {
    return legs.values().stream().flatMap(leg -> leg.writtenTo(chain).stream()).toList();
  }

  /** Returns whether every leg has been simulated at least once. */
  public boolean hasRunEverywhere() {
    return simulationOrder.stream().allMatch(chain -> leg(chain).rounds() > 0);
  }

  boolean isOverBudget() {
    return simulationOrder.stream().anyMatch(chain -> overBudget(chain).isPresent());
  }

  /**
   * Returns whether a simulated transaction showed no mailbox access. It may have tried to read a
   * missing message and caught the revert, which only an execution trace reveals.
   */
  boolean hasTransactionWithoutMessage() {
    return legs.values().stream().anyMatch(PlannedLeg::hasTransactionWithoutMessage);
  }

  /** Returns whether the leg has not yet been simulated with its latest incoming messages. */
  boolean isStale(ChainId chain) {
    return leg(chain).last().filter(run -> run.round().inbox().equals(inboxOf(chain))).isEmpty();
  }

  private boolean mayHideMissingMessage(ChainId chain) {
    return !leg(chain).isTraced()
        && (leg(chain).hasTransactionWithoutMessage() || objection().isPresent());
  }

  private Optional<VoteRefusal> overBudget(ChainId chain) {
    if (!InboxLimits.allow(inboxOf(chain))) {
      return Optional.of(
          new VoteRefusal(OVER_BUDGET, "its partners write too much: " + InboxLimits.TEXT));
    }
    return leg(chain).rounds() >= ROUNDS_PER_LEG && isStale(chain)
        ? Optional.of(
            new VoteRefusal(
                OVER_BUDGET, "its messages still change after " + ROUNDS_PER_LEG + " rounds"))
        : Optional.empty();
  }

  /**
   * Returns why the xT would abort according to the latest simulations, or empty if it would
   * commit. The result is final once there is no {@link #next} round.
   */
  public Optional<AbortReason> objection() {
    return refusals().entrySet().stream()
        .min(Comparator.comparing(each -> blameOf(each.getKey(), each.getValue())))
        .<AbortReason>map(each -> new AbortReason.VotedDown(each.getKey(), each.getValue()))
        .or(this::mismatch)
        .or(this::cycle);
  }

  /** Returns whom each leg pays if the xT would commit, and otherwise an empty map. */
  SortedMap<ChainId, Payees> payees() {
    var payees = new TreeMap<ChainId, Payees>();
    if (objection().isEmpty()) {
      legs.keySet().forEach(chain -> payees.put(chain, lastResultOf(chain).payees()));
    }
    return payees;
  }

  /** Makes a leg fail that has succeeded in its last simulation. */
  void refuse(ChainId chain, VoteRefusal refusal) {
    leg(chain)
        .recordRun(repetitionOf(chain), new SimulatedLeg(new Failed(refusal), List.of(), true));
  }

  /** Returns whether the xT fails on insufficient tips, which lower gas prices could fix. */
  public boolean isUnderpriced(XtRequest xt) {
    return objection().orElse(null) instanceof AbortReason.VotedDown(var chain, var refusal)
        && refusal.cause() == VoteRefusal.Cause.TIPS_TOO_LOW
        && LegPolicy.offersTips(xt.transactionsOn(chain));
  }

  /** Lists the legs that have failed, or that wait for a message. */
  public SortedMap<ChainId, VoteRefusal> refusals() {
    var refusals = new TreeMap<ChainId, VoteRefusal>();
    legs.forEach((chain, leg) ->
        overBudget(chain)
            .or(() -> leg.lastResult(Failed.class).map(Failed::refusal))
            .or(() -> awaitedBy(chain).map(VoteRefusal::waitingFor))
            .ifPresent(refusal -> refusals.put(chain, refusal)));
    return refusals;
  }

  /**
   * Ranks a leg's failure as the cause of the xT's failure. A leg that waits for a message is at
   * fault only if the sending leg succeeded.
   */
  private Blame blameOf(ChainId chain, VoteRefusal refusal) {
    return switch (refusal.cause()) {
      case MESSAGE_MISSING ->
          awaitedBy(chain).flatMap(header -> awaitedBy(header.source())).isPresent()
              ? Blame.WAITS_FOR_A_WAITING_LEG
              : Blame.MESSAGE_NEVER_SENT;
      case NONCE_TOO_HIGH -> Blame.NEEDS_AN_EARLIER_NONCE;
      default -> refusal.isTransient() ? Blame.COULD_NOT_TRY : Blame.FAILED;
    };
  }

  /**
   * Finds the first pair of legs of which one did not read exactly the messages that the other sent
   * it. Mailbox roots are running hashes, so a leg must read them all, in order.
   */
  private Optional<AbortReason> mismatch() {
    for (var one : legs.keySet()) {
      for (var other : legs.tailMap(one).keySet()) {
        if (!hasReadAll(one, other) || !hasReadAll(other, one)) {
          return Optional.of(new AbortReason.MailboxMismatch(one, other));
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasReadAll(ChainId reader, ChainId writer) {
    var read = leg(reader).consumed().stream().filter(it -> it.header().source().equals(writer));
    return read.toList().equals(leg(writer).writtenTo(reader));
  }

  private MessageOrder order() {
    return MessageOrder.of(
        legs.values().stream()
            .flatMap(leg -> leg.lastResult(Succeeded.class).stream())
            .map(Succeeded::accesses)
            .toList());
  }

  /** Returns a successfully planned xT's mailbox messages in causal order. */
  public List<MailboxMessage> messages() {
    return order().written();
  }

  /** Returns the messages that the legs last wrote, as the initial guess for the next plan. */
  List<MailboxMessage> seeds() {
    return legs.values().stream().flatMap(leg -> leg.written().stream()).toList();
  }

  private Optional<AbortReason> cycle() {
    return order()
        .neverWritten()
        .map(MailboxMessage::header)
        .map(it -> new AbortReason.VotedDown(it.destination(), VoteRefusal.waitingFor(it)));
  }

  /** Returns whether the leg's last simulation succeeded. */
  public boolean hasSucceeded(ChainId chain) {
    return leg(chain).lastResult(Succeeded.class).isPresent();
  }

  /** Returns the header of the message that was missing in the leg's last simulation. */
  public Optional<MailboxHeader> awaitedBy(ChainId chain) {
    return leg(chain).lastResult(MissingMessage.class).map(MissingMessage::header);
  }

  /** Returns the incoming messages that the leg's last successful simulation did not read. */
  public List<MailboxMessage> unreadBy(ChainId chain) {
    var read = leg(chain).consumed();
    return inboxOf(chain).stream().filter(message -> !read.contains(message)).toList();
  }

  /** Returns a request to simulate a leg again with its current incoming messages. */
  public Round repetitionOf(ChainId chain) {
    return round(chain, leg(chain).isTraced());
  }

  /** Returns the result of a leg's last simulation. The leg must have been simulated. */
  public SimulatedLeg lastResultOf(ChainId chain) {
    return leg(chain).last().orElseThrow().response();
  }

  private PlannedLeg leg(ChainId chain) {
    return requireNonNull(legs.get(chain));
  }
}
