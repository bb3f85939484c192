package network.superblock.xtqueue.domain.scheduler;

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

  enum SoloState {
    NOT_NEEDED,
    NEEDED,
    RUNNING,
    PASSED
  }

  final XtId id;
  final SortedSet<ChainId> chains;
  final List<Account> accounts;
  final List<Address> owners;

  /** The sum of the gas limits of all legs. */
  final long gas;

  OfferScheduler.WindowXt stored;
  boolean isQueued;
  boolean isCancelled;

  /** Whether an offered bundle with this xT may still start, so the queue must not abort it. */
  boolean mayStart;

  boolean isCancellationSent;

  /** The scheduler's other xTs that hold earlier nonces of this xT's signers. */
  List<PendingXt> predecessors = List.of();

  SoloState soloState;
  List<MailboxMessage> seeds = List.of();
  Instant notBefore = Instant.MIN;

  /**
   * Per rollup, the block with the latest xT that committed before this xT was simulated alone.
   * This xT may depend on that one, so only a failed simulation in a later block may abort it.
   */
  final Map<ChainId, BlockNumber> conclusiveAfter = new HashMap<>();

  Instant soloSimulationAt;

  /** How often the xT has been deferred for a retry. */
  int retries;

  /**
   * Whether a node rejected the xT's last plan at this xT, which may also mean too large a plan.
   */
  boolean wasRefused;

  int penalties;

  /** How severely the xT is throttled because of earlier failed bundles; 0 means not at all. */
  int penaltyLevel;

  /**
   * The xT's section of a bundle, from 0 to 3. The xTs with an API key come before those without,
   * and within each half the low-priority xTs come last.
   */
  int lane;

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
    this.soloSimulationAt = now;
    this.waitingSince = now;
    this.owners = stored.owners().stream().limit(SIGNERS_ORDERED).toList();
    this.id = xt.id();
    this.chains = xt.chains();
    this.accounts =
        chains.stream().flatMap(it -> signers.stream().map(by -> new Account(it, by))).toList();
    this.gas = LegBudget.gasLimitOf(xt);
    this.soloState = stored.covered() ? SoloState.NOT_NEEDED : SoloState.NEEDED;
  }

  XtRequest request() {
    return stored.request();
  }

  boolean isWaiting(Instant now) {
    return isQueued && !isCancelled && now.isBefore(stored.expiresAt());
  }

  /**
   * Returns whether a bundle may include the xT now, provided that it also includes the waiting xTs
   * with earlier nonces of the same signers.
   */
  boolean isReady(Instant now) {
    return isWaiting(now)
        && !now.isBefore(notBefore)
        && (soloState == SoloState.NOT_NEEDED || soloState == SoloState.PASSED);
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

  /** Returns whether the xT may be aborted if it fails when simulated alone in this block. */
  boolean isConclusiveIn(ChainId chain, BlockNumber block) {
    return block.compareTo(conclusiveAfter.getOrDefault(chain, block)) > 0;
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

  /** Returns whether the xT is being planned or voted on, or waits only for busy rollups. */
  boolean isInBacklog(Instant now) {
    var isRunning = !isQueued && !isCancelled;
    return (isRunning || isReady(now)) && !isPaused && retries == 0 && predecessors.isEmpty();
  }

  /** Returns whether the xT is low-priority: it lacks reputation or is throttled. */
  boolean isLowPriority() {
    return !stored.covered() || penaltyLevel > 0;
  }

  /** Returns whether the xT has a penalty, or is throttled because of another xT's penalty. */
  boolean isSuspect() {
    return penalties > 0 || penaltyLevel > 0;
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
    penaltyLevel = predecessors.stream().mapToInt(it -> it.penaltyLevel).reduce(own, Math::max);
    var ownLane = (isAnonymous() ? 2 : 0) + (isLowPriority() ? 1 : 0);
    lane = predecessors.stream().mapToInt(it -> it.lane).reduce(ownLane, Math::max);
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
    soloState = SoloState.PASSED;
    seeds = messages;
    conclusiveAfter.clear();
  }

  /**
   * Schedules an xT that failed in a bundle to be simulated alone. Returns true if it succeeds
   * alone but keeps failing in bundles.
   */
  boolean failedInPlan(Instant nextBlockAt, Instant now) {
    var worksAlone = soloState == SoloState.PASSED;
    soloState = SoloState.NEEDED;
    soloSimulationAt = now;
    if (worksAlone) {
      // This xT succeeds alone, so other xTs made it fail. Retry it only after the next block,
      // because until then they would run before it again.
      notBefore = nextBlockAt;
      retries++;
    }
    return worksAlone && retries > FREE_RETRIES;
  }

  /**
   * Schedules another simulation of the xT alone, with exponential backoff and not before {@code
   * earliest}. An xT whose simulations stay inconclusive gets about 15 in an hour.
   */
  void deferSoloSimulation(Instant earliest, Instant now) {
    soloState = SoloState.NEEDED;
    soloSimulationAt = Collections.max(List.of(earliest, nextBackoff(now)));
  }

  /** Has the xT simulated alone to find its mailbox messages, unless that was already done. */
  void requireSoloSimulation() {
    soloState = soloState == SoloState.NOT_NEEDED ? SoloState.NEEDED : soloState;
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
