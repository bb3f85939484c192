package network.superblock.xtqueue.domain.scheduler;

import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.SponsoredTxForm;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;

/** An xT that the bundle scheduler holds in memory, with its simulation results so far. */
final class PendingXt {

  static final Comparator<PendingXt> BY_RANK =
      Comparator.<PendingXt>comparingLong(it -> it.stored.rank()).thenComparing(it -> it.id);

  /** How often an xT that succeeds on its own may fail in bundles without a penalty. */
  private static final int FREE_RETRIES = 2;

  /** Above this total gas limit, each execution of an xT can take over a second. */
  private static final long HEAVY = 3_000_000;

  /** The most signers tracked per xT, which bounds the work for an xT with very many. */
  private static final int SIGNERS_ORDERED = 8;

  /** The xT's state in the store. A cancellation is final. */
  private enum Status {
    QUEUED,
    RUNNING,
    CANCELLED
  }

  /** Whether an offered bundle with this xT may still start, so the queue must not abort it. */
  private enum OfferState {
    NONE,
    MAY_START,
    /** The bundle may start until the leader has read the cancellation. */
    CANCELLATION_SENT
  }

  /**
   * The xT's priority, which each run of the scheduler derives from the group's penalties.
   *
   * @param penaltyLevel how severely the xT is throttled; 0 means not at all
   * @param lane the xT's section of a bundle, from 0 to 3. The xTs with an API key come before
   *     those without, and within each half the low-priority xTs come last
   */
  private record Priority(int penaltyLevel, int lane) {}

  final XtId id;
  final SortedSet<ChainId> chains;
  final List<Account> accounts;
  final List<Address> owners;

  /** The sum of the gas limits of all legs. */
  final long gas;

  OfferScheduler.WindowXt stored;

  /** The scheduler's other xTs that hold earlier nonces of this xT's signers. */
  List<PendingXt> predecessors = List.of();

  private Status status = Status.QUEUED;
  private OfferState offer = OfferState.NONE;
  private SoloState solo;
  private Priority priority = new Priority(0, 0);

  /** The messages of the xT's last simulation, which are the first guess of its next plan. */
  private List<MailboxMessage> seeds = List.of();

  private Instant notBefore = Instant.MIN;

  /** How often the xT has been deferred for a retry. */
  private int retries;

  private int penalties;

  boolean isPaused;

  /** When the xT first became eligible for a bundle. */
  Instant readyAt = Instant.MAX;

  /**
   * The xT's sort key for round-robin scheduling among submitters: when it arrived, or when another
   * xT of its submitter was last scheduled.
   */
  private Instant waitingSince;

  PendingXt(OfferScheduler.WindowXt stored, Instant now) {
    var xt = stored.request();
    var signers = stored.signers().stream().limit(SIGNERS_ORDERED).toList();
    this.stored = stored;
    this.waitingSince = now;
    this.owners = stored.owners().stream().limit(SIGNERS_ORDERED).toList();
    this.id = xt.id();
    this.chains = xt.chains();
    this.accounts =
        chains.stream().flatMap(it -> signers.stream().map(by -> new Account(it, by))).toList();
    this.gas = LegBudget.gasLimitOf(xt);
    // A plan would reject such a leg anyway, because its `approve` call may hide a read.
    var needsTrace =
        xt.transactions().stream()
            .anyMatch(leg -> SponsoredTxForm.withoutSponsoredTx(leg.transactions()).size() > 1);
    this.solo = needsTrace ? new SoloState.Due(now) : new SoloState.NotNeeded();
  }

  XtRequest request() {
    return stored.request();
  }

  /** Records whether the store lists the xT as queued, or as part of a running instance. */
  void setQueued(boolean isQueued) {
    if (!isCancelled()) {
      status = isQueued ? Status.QUEUED : Status.RUNNING;
    }
  }

  void cancel() {
    status = Status.CANCELLED;
  }

  boolean isCancelled() {
    return status == Status.CANCELLED;
  }

  boolean isWaiting(Instant now) {
    return status == Status.QUEUED && now.isBefore(stored.expiresAt());
  }

  /** Records that the leader may have an offer with this xT, and no cancellation of it. */
  void offered() {
    offer = OfferState.MAY_START;
  }

  /** Records that no offer with this xT can start any more. */
  void offerEnded() {
    offer = OfferState.NONE;
  }

  boolean mayStart() {
    return offer != OfferState.NONE;
  }

  /** Returns whether an offer with this xT needs a cancellation, and counts that one as sent. */
  boolean cancelOffer() {
    if (offer != OfferState.MAY_START) {
      return false;
    }
    offer = OfferState.CANCELLATION_SENT;
    return true;
  }

  /**
   * Returns whether a bundle may include the xT now, provided that it also includes the waiting xTs
   * with earlier nonces of the same signers.
   */
  boolean isReady(Instant now) {
    return isWaiting(now)
        && !now.isBefore(notBefore)
        && (solo instanceof SoloState.NotNeeded || solo instanceof SoloState.Passed);
  }

  Instant notBefore() {
    return notBefore;
  }

  int retries() {
    return retries;
  }

  int penalties() {
    return penalties;
  }

  int penaltyLevel() {
    return priority.penaltyLevel();
  }

  int lane() {
    return priority.lane();
  }

  SoloState solo() {
    return solo;
  }

  /** Returns the xT as the input of a bundle's planner. */
  BundlePlanner.Candidate candidate() {
    var after = predecessors.stream().map(before -> before.id).collect(toSet());
    return new BundlePlanner.Candidate(
        id, request(), after, seeds, solo instanceof SoloState.Passed);
  }

  /** Returns whether each leg, with its predicted messages, meets its rollup's limits and fees. */
  boolean meetsPolicy(Map<ChainId, BundlePlanner.Base> bases) {
    return bases.entrySet().stream()
        .allMatch(on -> {
          var inbox =
              seeds.stream().filter(it -> it.header().destination().equals(on.getKey())).toList();
          return on.getValue()
              .block()
              .admits(chains.size() - 1, inbox, request().transactionsOn(on.getKey()));
        });
  }

  /** Returns whether the xT may join a bundle now, and records since when it could. */
  boolean checkReady(Instant now) {
    var mayRun = !isPaused && isReady(now);
    if (isPaused || !predecessors.isEmpty()) {
      readyAt = Instant.MAX;
    } else if (mayRun && now.isBefore(readyAt)) {
      readyAt = now;
    }
    return mayRun;
  }

  /** Returns whether the xT runs, or waits only for busy rollups or its first solo simulation. */
  boolean isInBacklog(Instant now) {
    var isRunning = status == Status.RUNNING;
    return (isRunning || isWaiting(now)) && !isPaused && retries == 0 && predecessors.isEmpty();
  }

  /** Returns whether the xT is low-priority: it lacks reputation or is throttled. */
  boolean isLowPriority() {
    return !stored.covered() || penaltyLevel() > 0;
  }

  /** Returns whether the xT has a penalty, or is throttled because of another xT's penalty. */
  boolean isSuspect() {
    return penalties > 0 || penaltyLevel() > 0;
  }

  Tier tier() {
    return !isAnonymous() ? Tier.API_KEY : stored.covered() ? Tier.COVERED : Tier.NEWCOMER;
  }

  boolean isAnonymous() {
    return stored.caller().isAnonymous();
  }

  boolean isHeavy() {
    return gas > HEAVY;
  }

  /**
   * Returns the reputation that the xT's users earned by paying for gas, in gas. It is zero if it
   * did not cover the xT's gas limits, and otherwise at least their sum.
   */
  long reputation() {
    return stored.covered() ? Math.max(stored.reputation(), gas) : 0;
  }

  /**
   * Sets the xT's penalty level and lane. Neither is lower than that of its signers' xTs with
   * earlier nonces, which must run first.
   */
  void setPenaltyLevel(int own) {
    var level = predecessors.stream().mapToInt(PendingXt::penaltyLevel).reduce(own, Math::max);
    var ownLane = (isAnonymous() ? 2 : 0) + (!stored.covered() || level > 0 ? 1 : 0);
    var lane = predecessors.stream().mapToInt(PendingXt::lane).reduce(ownLane, Math::max);
    priority = new Priority(level, lane);
  }

  /** Orders xTs round-robin by caller, preserving the order of each caller's xTs. */
  static List<PendingXt> byCaller(List<PendingXt> xts) {
    var counts = new HashMap<CallerName, Integer>();
    var rounds = new HashMap<PendingXt, Integer>();
    xts.forEach(xt -> rounds.put(xt, counts.merge(xt.stored.caller(), 1, Integer::sum)));
    return xts.stream()
        .sorted(
            Comparator.<PendingXt>comparingInt(xt -> rounds.getOrDefault(xt, 0))
                .thenComparing(xt -> xt.waitingSince))
        .toList();
  }

  /** Moves the other xTs of this xT's caller to the back of the round-robin order. */
  void sendCallerToTheBack(List<PendingXt> line, Instant now) {
    line.stream()
        .filter(xt -> !xt.equals(this) && xt.stored.caller().equals(stored.caller()))
        .forEach(xt -> xt.waitingSince = now);
  }

  /** Records that the xT succeeded when simulated alone, and the mailbox messages it sent. */
  void passed(List<MailboxMessage> messages) {
    solo = new SoloState.Passed();
    seeds = messages;
  }

  /** Records the messages that the xT last wrote in a bundle's plan. */
  void planned(List<MailboxMessage> messages) {
    seeds = messages;
  }

  /**
   * Schedules an xT that failed in a bundle to be simulated alone. Returns true if it succeeds
   * alone but keeps failing in bundles.
   *
   * @param wasRefused whether a node rejected the plan at this xT
   */
  boolean failedInPlan(boolean wasRefused, Instant nextBlockAt, Instant now) {
    var worksAlone = solo instanceof SoloState.Passed;
    solo = new SoloState.Due(now, Map.of(), wasRefused);
    if (worksAlone) {
      // This xT succeeds alone, so other xTs made it fail. Retry it only after the next block,
      // because until then they would run before it again.
      notBefore = nextBlockAt;
      retries++;
    }
    return worksAlone && retries > FREE_RETRIES;
  }

  /** Has the xT simulated alone to find its mailbox messages, unless that was already done. */
  void requireSoloSimulation(Instant now) {
    if (solo instanceof SoloState.NotNeeded) {
      solo = new SoloState.Due(now);
    }
  }

  /**
   * Starts the solo simulation that is due.
   *
   * @param lastCommitted per rollup, the block with the latest committed xT
   */
  void startSoloSimulation(
      SoloState.Due due, Map<ChainId, BlockNumber> lastCommitted, Instant now) {
    var conclusiveAfter = due.conclusiveAfter().isEmpty() ? lastCommitted : due.conclusiveAfter();
    solo = new SoloState.Running(now, conclusiveAfter, due.wasRefused());
  }

  /**
   * Schedules another simulation of the xT alone, with exponential backoff and not before {@code
   * earliest}. An xT whose simulations stay inconclusive gets about 15 in an hour.
   *
   * @param wasRefused whether a rejected plan has yet to be held against the xT
   */
  void deferSoloSimulation(boolean wasRefused, Instant earliest, Instant now) {
    var at = Collections.max(List.of(earliest, nextBackoff(now)));
    solo =
        new SoloState.Due(
            at, solo instanceof SoloState.Running it ? it.conclusiveAfter() : Map.of(), wasRefused);
  }

  /** Penalizes the xT and excludes it from bundles, with exponential backoff. */
  void penalize(Instant now) {
    penalties++;
    notBefore = nextBackoff(now);
  }

  private Instant nextBackoff(Instant now) {
    return now.plusMillis(100L << Math.min(retries++, 20));
  }
}
