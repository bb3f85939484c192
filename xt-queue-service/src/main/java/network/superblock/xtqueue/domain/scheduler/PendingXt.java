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

/** An xT of the queue's window, and what its plans and screenings have shown so far. */
final class PendingXt {

  static final Comparator<PendingXt> BY_RANK =
      Comparator.<PendingXt>comparingLong(it -> it.stored.rank()).thenComparing(it -> it.id);

  /** A light xT that works alone may fail for its neighbours this often without a strike. */
  private static final int FREE_SETBACKS = 2;

  /** An xT with such gas limits can take over a second each time that it runs. */
  private static final long HEAVY = 3_000_000;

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
  final List<Address> owners;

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

  /** How often it had to wait for another try. */
  int setbacks;

  int strikes;

  /** See {@link Strikes#against}. Above 0 the xT is a suspect. */
  int suspicion;

  boolean isPaused;

  /** When a plan could first have taken it. */
  Instant readyAt = Instant.MAX;

  /** When it came, or when its caller was last served. */
  private Instant inLineSince;

  PendingXt(OfferScheduler.WindowXt stored, Instant now) {
    var xt = stored.request();
    var signers = stored.signers().stream().limit(SIGNERS_ORDERED).toList();
    this.stored = stored;
    this.screenAt = now;
    this.inLineSince = now;
    this.owners = stored.owners().stream().limit(SIGNERS_ORDERED).toList();
    this.id = xt.id();
    this.chains = xt.chains();
    this.accounts =
        chains.stream().flatMap(it -> signers.stream().map(by -> new Account(it, by))).toList();
    this.gas = LegBudget.gasLimitOf(xt);
    this.screening = stored.covered() ? Screening.NOT_NEEDED : Screening.NEEDED;
  }

  XtRequest request() {
    return stored.request();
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

  /** Says whether each rollup's policy and prices allow its leg, with its last messages. */
  boolean obeys(Map<ChainId, BundlePlanner.Base> bases) {
    return bases.entrySet().stream()
        .allMatch(on -> {
          var inbox =
              seeds.stream().filter(it -> it.header().destination().equals(on.getKey())).toList();
          return on.getValue()
              .block()
              .admits(chains.size() - 1, inbox, request().transactionsOn(on.getKey()));
        });
  }

  /** Says whether a failure in this block of a rollup counts. */
  boolean isJudgedIn(ChainId chain, BlockNumber block) {
    return block.compareTo(judgedAfter.getOrDefault(chain, block)) > 0;
  }

  /** Says whether it is ready and not paused, and notes since when. */
  boolean checkReady(Instant now) {
    var mayRun = !isPaused && isReady(now);
    if (isPaused || !after.isEmpty()) {
      readyAt = Instant.MAX;
    } else if (mayRun && now.isBefore(readyAt)) {
      readyAt = now;
    }
    return mayRun;
  }

  /** Says whether it has its turn, or waits for nothing else. */
  boolean isInLine(Instant now) {
    var hasTurn = !isQueued && !isWithdrawn;
    return (hasTurn || isReady(now)) && !isPaused && setbacks == 0 && after.isEmpty();
  }

  /** Says whether it stands behind the covered xTs that nobody suspects. */
  boolean isTail() {
    return !stored.covered() || suspicion > 0;
  }

  /** Such an xT leaves its rollups' places in the window to others. */
  boolean mayWaitLong() {
    return suspicion >= Strikes.ONE_STRIKE || !after.isEmpty();
  }

  boolean isHeavy() {
    return gas > HEAVY;
  }

  /** Returns the gas that speaks for it: none for a newcomer, and else at least its stake. */
  long credit() {
    return stored.covered() ? Math.max(stored.credit(), gas) : 0;
  }

  /** Sets its suspicion. It cannot run before its signers' earlier xTs, so it shares theirs. */
  void suspect(int own) {
    suspicion = after.stream().mapToInt(it -> it.suspicion).reduce(own, Math::max);
  }

  /** Orders xTs so that their callers take turns. Those of one caller keep their order. */
  static List<PendingXt> byCaller(List<PendingXt> xts) {
    var counts = new HashMap<CallerName, Integer>();
    var rounds = new HashMap<PendingXt, Integer>();
    xts.forEach(xt -> rounds.put(xt, counts.merge(xt.stored.caller(), 1, Integer::sum)));
    return xts.stream()
        .sorted(
            Comparator.<PendingXt>comparingInt(xt -> rounds.getOrDefault(xt, 0))
                .thenComparing(xt -> xt.inLineSince))
        .toList();
  }

  /** Notes that it is served, so the other callers in this line come before its own again. */
  void sendCallerToTheBack(List<PendingXt> line, Instant now) {
    line.stream()
        .filter(xt -> !xt.equals(this) && xt.stored.caller().equals(stored.caller()))
        .forEach(xt -> xt.inLineSince = now);
  }

  /** Notes that a screening has found these messages. */
  void passed(List<MailboxMessage> messages) {
    screening = Screening.PASSED;
    seeds = messages;
    judgedAfter.clear();
  }

  /** Has it screened, and says whether it wastes plans although it works alone. */
  boolean failedInPlan(Instant nextBlockAt, boolean wasLate, Instant now) {
    var worksAlone = screening == Screening.PASSED;
    screening = Screening.NEEDED;
    screenAt = now;
    if (worksAlone) {
      // Its neighbours stay until the next block.
      notBefore = nextBlockAt;
      setbacks++;
    }
    return worksAlone && (wasLate || isHeavy() || setbacks > FREE_SETBACKS);
  }

  /**
   * Puts the next screening off, at least until then, and twice as long each time. So an xT that
   * never gets a definite answer is screened about 15 times in an hour.
   */
  void screenLater(Instant earliest, Instant now) {
    screening = Screening.NEEDED;
    screenAt = Collections.max(List.of(earliest, afterSetback(now)));
  }

  /** Has its messages found outside a turn, unless a screening has done that. */
  void screenOnce() {
    screening = screening == Screening.NOT_NEEDED ? Screening.NEEDED : screening;
  }

  /** Counts a strike, and keeps it out of plans for twice as long as the last time. */
  void strike(Instant now) {
    strikes++;
    notBefore = afterSetback(now);
  }

  private Instant afterSetback(Instant now) {
    return now.plusMillis(100L << Math.min(setbacks++, 20));
  }
}
