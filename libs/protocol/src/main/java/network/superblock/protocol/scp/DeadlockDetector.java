package network.superblock.protocol.scp;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.IdleReport.Waiting;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Finds out that an instance can make no progress. This is termination detection by counting the
 * messages of each channel (Mattern, 1987), so it is right however old a report is. See
 * docs/protocol.md, "Deadlock", and the model Deadlock.tla.
 *
 * @param reports each participant's report with the most messages
 * @param rounds for each participant, how many of its reports have shown new messages
 */
public record DeadlockDetector(
    SortedMap<ChainId, IdleReport> reports, SortedMap<ChainId, Integer> rounds) {

  static final DeadlockDetector NO_REPORTS =
      new DeadlockDetector(Collections.emptySortedMap(), Collections.emptySortedMap());

  /** A question and its answer make at most three reports, however slow the machines are. */
  private static final int MANY_ROUNDS = 4;

  /** Takes a participant's report, unless a later one is known. */
  DeadlockDetector with(IdleReport report) {
    var known = reports.get(report.from());
    var growth = known == null ? 1 : report.countMessages() - known.countMessages();
    if (growth < 0) {
      return this;
    }
    var nextReports = new TreeMap<>(reports);
    nextReports.put(report.from(), report);
    var nextRounds = new TreeMap<>(rounds);
    nextRounds.merge(report.from(), Long.signum(growth), Integer::sum);
    return new DeadlockDetector(nextReports, nextRounds);
  }

  boolean hasHeardFrom(ChainId participant) {
    return reports.containsKey(participant);
  }

  boolean hasSeenManyRounds() {
    return rounds.values().stream().anyMatch(count -> count >= MANY_ROUNDS);
  }

  /**
   * Returns the abort if all participants are idle, no message is on its way, and a leg waits.
   *
   * @param inTurn whether later xTs are held up by the first one that waits, and get no blame
   */
  Optional<Decision.Abort> deadlock(Set<ChainId> participants, List<XtId> xts, boolean inTurn) {
    if (!reports.keySet().containsAll(participants) || isAnyMessageUnderWay()) {
      return Optional.empty();
    }
    var waiting = new TreeMap<ChainId, Waiting>();
    var waitingXts = new HashSet<XtId>();
    reports.forEach((chain, report) -> {
      if (report.legs() instanceof Waiting legs) {
        waiting.put(chain, legs);
        waitingXts.addAll(legs.xts());
      }
    });
    var stuck = xts.stream().filter(waitingXts::contains).limit(inTurn ? 1 : xts.size()).toList();
    if (stuck.isEmpty()) {
      return Optional.empty();
    }
    waiting.values().removeIf(legs -> !legs.xts().contains(stuck.getFirst()));
    return Optional.of(new Decision.Abort(reasonOf(waiting), stuck));
  }

  private boolean isAnyMessageUnderWay() {
    for (var sender : reports.values()) {
      for (var receiver : reports.values()) {
        if (sender.towards(receiver.from()).sent() != receiver.towards(sender.from()).received()) {
          return true;
        }
      }
    }
    return false;
  }

  /** A rollup whose source has finished comes first, since the others may only wait for it. */
  private static AbortReason reasonOf(SortedMap<ChainId, Waiting> waiting) {
    var causeFirst =
        waiting.entrySet().stream()
            .sorted(
                Comparator.comparing(
                    each -> waiting.containsKey(missingOf(each.getValue()).source())))
            .toList();
    var all =
        causeFirst.stream().map(each -> missingOf(each.getValue()).text()).collect(joining("; "));
    var first = causeFirst.getFirst();
    var refusal = new VoteRefusal(VoteRefusal.Cause.MESSAGE_MISSING, "no leg writes " + all);
    return new AbortReason.VotedDown(
        first.getKey(), refusal.withMissingMessage(missingOf(first.getValue())));
  }

  private static MailboxHeader missingOf(Waiting legs) {
    return legs.refusal().missingMessage().orElseThrow();
  }
}
