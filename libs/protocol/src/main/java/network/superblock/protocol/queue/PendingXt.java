package network.superblock.protocol.queue;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.LegBudget;

/** An xT of the queue's window, and what its plans and screenings have shown so far. */
final class PendingXt {

  static final Comparator<PendingXt> BY_RANK =
      Comparator.<PendingXt>comparingLong(it -> it.stored.rank()).thenComparing(it -> it.id);

  /** An xT is a suspect after it has left one fresh plan, or this many other ones. */
  private static final int MISSES = 3;

  /** This bounds the work for an xT with very many signers. */
  private static final int SIGNERS_ORDERED = 8;

  enum Screening {
    NOT_NEEDED,
    NEEDED,
    RUNNING,
    PASSED
  }

  final XtId id;
  final SortedSet<ChainId> chains;
  final List<Account> accounts;

  /** The gas limits of all its legs. */
  final long gas;

  OfferScheduler.WindowXt stored;
  boolean isQueued;
  boolean isWithdrawn;

  /** Whether the publisher may still start an offer that holds it. Then nothing may abort it. */
  boolean mayStart;

  boolean isWithdrawalSent;

  /** The xTs of the window that hold its signers' nonces before its own. */
  List<PendingXt> after = List.of();

  Screening screening;
  List<MailboxMessage> seeds = List.of();
  Instant notBefore = Instant.MIN;

  /** A screening aborts it only on top of these blocks, which hold all that committed before. */
  final Map<ChainId, BlockNumber> judgedAfter = new HashMap<>();

  Instant screenAt;
  int unclearRuns;
  private int misses;
  private boolean wasMovedToTail;

  PendingXt(OfferScheduler.WindowXt stored, Instant now) {
    var xt = stored.request();
    var signers = stored.signers().stream().limit(SIGNERS_ORDERED).toList();
    this.stored = stored;
    this.screenAt = now;
    this.id = xt.id();
    this.chains = xt.chains();
    this.accounts =
        chains.stream().flatMap(it -> signers.stream().map(by -> new Account(it, by))).toList();
    this.gas = chains.stream().mapToLong(it -> LegBudget.gasLimitOf(xt.transactionsOn(it))).sum();
    this.screening = stored.covered() ? Screening.NOT_NEEDED : Screening.NEEDED;
  }

  XtRequest request() {
    return stored.request();
  }

  Instant expiresAt() {
    return stored.expiresAt();
  }

  boolean isWaiting(Instant now) {
    return isQueued && !isWithdrawn && now.isBefore(stored.expiresAt());
  }

  /** Says whether a plan may take it now, if it also takes the xTs before it. */
  boolean isReady(Instant now) {
    return isWaiting(now)
        && !now.isBefore(notBefore)
        && (screening == Screening.NOT_NEEDED || screening == Screening.PASSED);
  }

  /** Says whether a failure in this block of a rollup counts. */
  boolean isJudgedIn(ChainId chain, BlockNumber block) {
    return block.compareTo(judgedAfter.getOrDefault(chain, block)) > 0;
  }

  boolean isSuspect() {
    return misses >= MISSES;
  }

  /** Says whether it runs on the tail's time. */
  boolean isTail() {
    return !stored.covered() || wasMovedToTail || isSuspect();
  }

  /** Notes that a screening has found these messages. */
  void passed(List<MailboxMessage> messages) {
    screening = Screening.PASSED;
    seeds = messages;
    judgedAfter.clear();
  }

  /** Notes that it has left a plan, perhaps through no fault of its own. */
  void missed() {
    misses++;
  }

  /** Notes a miss that would only repeat itself before the block that is due then. */
  void missedUntil(Instant dueAt) {
    missed();
    notBefore = dueAt;
  }

  /** Takes its place among the covered xTs away, but does not make it run alone. */
  void moveToTail() {
    wasMovedToTail = true;
  }

  void needsScreening(Instant now) {
    screening = Screening.NEEDED;
    screenAt = now;
  }

  void suspect() {
    misses = MISSES;
  }

  /**
   * Puts the next screening off, at least until then, and twice as long each time. So an xT that
   * never gets a definite answer is screened about 15 times in an hour.
   */
  void screenLater(Instant earliest, Instant now) {
    screening = Screening.NEEDED;
    screenAt = Collections.max(List.of(earliest, afterUnclearRun(now)));
  }

  /** Keeps it out of plans for twice as long as the last time. */
  void planLater(Instant now) {
    notBefore = afterUnclearRun(now);
  }

  private Instant afterUnclearRun(Instant now) {
    return now.plusMillis(100L << Math.min(unclearRuns++, 20));
  }
}
