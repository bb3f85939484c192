package network.superblock.xtqueue.domain.scheduler.planning;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/**
 * Finds the messages of one xT, or the reason why it cannot commit. The caller runs each {@link
 * #next} round on that rollup's planning node, always in the same block, and passes the answer in.
 * Confined to one thread. See docs/spec/queue.md, "Screening".
 *
 * <p>A leg runs again whenever its partners have written something else than it last got. Rounds
 * are cheap because they show only logs and revert data. But a contract can hide a missed {@code
 * read} from both, so the planner says no only after it has traced every leg.
 */
public final class Planner {

  /** Each message that a leg reads may cost it a round, and another if the leg grows for it. */
  static final int ROUNDS_OF_A_LEG = 2 * InboxLimits.MAX_MESSAGES;

  /** The reason names the first of these that there is. */
  private enum Blame {
    FAILED,
    COULD_NOT_TRY,
    NEEDS_AN_EARLIER_NONCE,
    WAITS_IN_VAIN,
    WAITS_FOR_A_WAITING_LEG
  }

  private final SortedMap<ChainId, PlannedLeg> legs = new TreeMap<>();

  /** The leg that has waited longest for a round comes first. */
  private final SequencedSet<ChainId> turns = new LinkedHashSet<>();

  /** Plans an xT on these rollups. It saves a round if the leg that writes first is the first. */
  public Planner(List<ChainId> chains) {
    this(chains, List.of());
  }

  /** Starts from the messages of an earlier plan. Those that still hold save their rounds. */
  public Planner(List<ChainId> chains, List<MailboxMessage> seeds) {
    for (var chain : chains) {
      var own = seeds.stream().filter(it -> it.header().source().equals(chain));
      legs.put(chain, new PlannedLeg(own.toList()));
      turns.add(chain);
    }
  }

  /** Has a leg run whose calls have changed. A rollup that had no leg yet joins the xT. */
  public void runAgain(ChainId chain) {
    legs.computeIfAbsent(chain, _ -> new PlannedLeg(List.of())).forgetLastRound();
    turns.add(chain);
  }

  /** Returns the round to run now; empty when the planning is over. */
  public Optional<Round> next() {
    if (isOverBudget()) {
      return Optional.empty();
    }
    return first(this::isStale)
        .map(chain -> round(chain, leg(chain).isTraced()))
        .or(() -> first(this::mayHideAMiss).map(chain -> round(chain, true)));
  }

  /** Takes the planning node's answer to a round. */
  public void answered(Round round, SimulatedLeg answer) {
    leg(round.chain()).ran(round, answer);
    turns.addLast(round.chain());
  }

  private Optional<ChainId> first(Predicate<ChainId> condition) {
    return turns.stream().filter(condition).findFirst();
  }

  private Round round(ChainId chain, boolean isTraced) {
    var partners = new TreeSet<>(legs.keySet());
    partners.remove(chain);
    return new Round(chain, partners, inboxOf(chain), isTraced);
  }

  private List<MailboxMessage> inboxOf(ChainId chain) {
    return legs.values().stream().flatMap(leg -> leg.writtenTo(chain).stream()).toList();
  }

  /** Says whether each rollup has answered a round. */
  public boolean hasRunEverywhere() {
    return turns.stream().allMatch(chain -> leg(chain).rounds() > 0);
  }

  boolean isOverBudget() {
    return turns.stream().anyMatch(chain -> overBudget(chain).isPresent());
  }

  /** Says whether some transaction may have caught a miss, which only a trace would show. */
  boolean hasTransactionWithoutMessage() {
    return legs.values().stream().anyMatch(PlannedLeg::hasTransactionWithoutMessage);
  }

  /** Says whether the leg has not run yet with all that its partners last wrote. */
  boolean isStale(ChainId chain) {
    return leg(chain).last().filter(run -> run.round().inbox().equals(inboxOf(chain))).isEmpty();
  }

  private boolean mayHideAMiss(ChainId chain) {
    return !leg(chain).isTraced()
        && (leg(chain).hasTransactionWithoutMessage() || objection().isPresent());
  }

  private Optional<VoteRefusal> overBudget(ChainId chain) {
    if (!InboxLimits.allow(inboxOf(chain))) {
      return Optional.of(
          new VoteRefusal(OVER_BUDGET, "its partners write too much, for " + InboxLimits.TEXT));
    }
    return leg(chain).rounds() >= ROUNDS_OF_A_LEG && isStale(chain)
        ? Optional.of(
            new VoteRefusal(
                OVER_BUDGET, "its messages still change after " + ROUNDS_OF_A_LEG + " rounds"))
        : Optional.empty();
  }

  /**
   * Says why the xT would not commit as its legs last ran; empty if it would. That is the planner's
   * result once there is no {@link #next} round.
   */
  public Optional<AbortReason> objection() {
    return refusals().entrySet().stream()
        .min(Comparator.comparing(each -> blameOf(each.getKey(), each.getValue())))
        .<AbortReason>map(each -> new AbortReason.VotedDown(each.getKey(), each.getValue()))
        .or(this::mismatch)
        .or(this::cycle);
  }

  /** Says whether lower prices could remove the {@link #objection} to this xT. */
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
            .or(() -> leg.ended(Failed.class).map(Failed::refusal))
            .or(() -> awaitedBy(chain).map(VoteRefusal::waitingFor))
            .ifPresent(refusal -> refusals.put(chain, refusal)));
    return refusals;
  }

  /**
   * Ranks how much a leg's refusal is to blame for the xT's failure. A leg that waits is to blame
   * only if the leg that it waits for has ended well.
   */
  private Blame blameOf(ChainId chain, VoteRefusal refusal) {
    return switch (refusal.cause()) {
      case MESSAGE_MISSING ->
          awaitedBy(chain).flatMap(header -> awaitedBy(header.source())).isPresent()
              ? Blame.WAITS_FOR_A_WAITING_LEG
              : Blame.WAITS_IN_VAIN;
      case NONCE_TOO_HIGH -> Blame.NEEDS_AN_EARLIER_NONCE;
      default -> refusal.isForNow() ? Blame.COULD_NOT_TRY : Blame.FAILED;
    };
  }

  /**
   * Finds the first pair of legs that have not read exactly what they wrote to each other. The
   * roots are folds, so a leg must read all of a partner's messages, in their order.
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
            .flatMap(leg -> leg.ended(Succeeded.class).stream())
            .map(Succeeded::accesses)
            .toList());
  }

  /** Lists the messages, each written before it is read. The xT must have no objection. */
  public List<MailboxMessage> messages() {
    return order().written();
  }

  /** Lists what the legs last wrote, which seeds the xT's next plan. */
  public List<MailboxMessage> seeds() {
    return legs.values().stream().flatMap(leg -> leg.written().stream()).toList();
  }

  private Optional<AbortReason> cycle() {
    return order()
        .neverWritten()
        .map(MailboxMessage::header)
        .map(it -> new AbortReason.VotedDown(it.destination(), VoteRefusal.waitingFor(it)));
  }

  /** Says whether the leg's last round ran to its end and succeeded. */
  public boolean hasSucceeded(ChainId chain) {
    return leg(chain).ended(Succeeded.class).isPresent();
  }

  /** Returns the message that the leg's last round has missed. */
  public Optional<MailboxHeader> awaitedBy(ChainId chain) {
    return leg(chain).ended(MissingMessage.class).map(MissingMessage::header);
  }

  /** Lists the partners' messages to a leg, without those that its last success has read. */
  public List<MailboxMessage> unreadBy(ChainId chain) {
    var read = leg(chain).consumed();
    return inboxOf(chain).stream().filter(message -> !read.contains(message)).toList();
  }

  /** Returns a round that runs a leg once more with its messages. The xT must have no objection. */
  public Round repetitionOf(ChainId chain) {
    return round(chain, leg(chain).isTraced());
  }

  /** Returns the answer to a leg's last round. The leg must have run. */
  public SimulatedLeg lastAnswerOf(ChainId chain) {
    return leg(chain).last().orElseThrow().answer();
  }

  private PlannedLeg leg(ChainId chain) {
    return requireNonNull(legs.get(chain));
  }
}
