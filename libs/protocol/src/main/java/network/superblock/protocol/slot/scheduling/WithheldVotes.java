package network.superblock.protocol.slot.scheduling;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.slot.ledger.LedgerState;

/**
 * Bounds the time that a rollup takes from its partners by letting the SCP timer run out. It counts
 * only a silence that no load, outage or user explains. This only affects the order of starts, so
 * it is not in the log. See docs/protocol.md, "Withheld votes".
 */
public final class WithheldVotes {

  /** A withheld vote costs as much as eight commits earn, like a signer's fault in the queue. */
  private static final int PENALTY = 8;

  private static final int OFTEN = 3 * PENALTY;
  private static final int MOST = 5 * PENALTY;

  /** The rollup then wastes about an eighth of its partners' time. */
  private static final int PAUSE_IN_TIMERS = 7;

  /** A score is forgotten after this many SCP timers without a withheld vote: two minutes. */
  private static final int MEMORY_IN_TIMERS = 40;

  /** A wallet that sends one xT after the other has no offer for a moment. */
  private static final Duration ACTIVE_FOR = Duration.ofSeconds(5);

  private static final class Rollup {
    private int score;
    private Instant withheldAt = Instant.MIN;
    private Instant pausedUntil = Instant.MIN;

    /** When the rollup last committed xTs that named no paused rollup. */
    private Instant committedAt = Instant.MIN;

    /** When an instance ended that may still keep the rollup's client busy. */
    private Instant heavyAt = Instant.MIN;

    /** The rollup's last accepted block when it was last silent. */
    private Hash32 silentOn = Hash32.ZERO;
  }

  /** A running instance, and when each rollup first said anything about it. */
  private record Run(Instant startedAt, Map<ChainId, Instant> answers) {}

  private final Duration timer;
  private final Map<InstanceId, Run> runs = new HashMap<>();
  private final Map<ChainId, Rollup> rollups = new HashMap<>();

  public WithheldVotes(SlotRules rules) {
    this.timer = rules.schedule().scpTimer();
  }

  public void started(InstanceId instance, Instant now) {
    runs.put(instance, new Run(now, new HashMap<>()));
  }

  /** Notes a message that shows that a rollup works on an instance. */
  public void heard(ProtocolMessage message, Instant now) {
    switch (message) {
      case Vote e -> heard(e.instance(), e.from(), now);
      case VoteWithdrawn e -> heard(e.instance(), e.from(), now);
      case IdleReport e -> heard(e.instance(), e.from(), now);
      case BlockVerdict.CandidateAccepted e -> heard(e.instance(), e.chain(), now);
      default -> {}
    }
  }

  private void heard(InstanceId instance, ChainId chain, Instant now) {
    var run = runs.get(instance);
    if (run != null) {
      run.answers().putIfAbsent(chain, now);
    }
  }

  public void decided(StartSc start, Decision decision, LedgerState ledger, Instant now) {
    var run = runs.remove(start.instance());
    if (run == null) {
      return;
    }
    var chains = start.bundle().chains();
    var halfTime = run.startedAt().plus(timer.dividedBy(2));
    var couldAnswer =
        decision instanceof Decision.Abort(AbortReason.TimedOut _, _)
            && chains.stream()
                .anyMatch(
                    chain -> run.answers().getOrDefault(chain, Instant.MAX).isBefore(halfTime));
    var isWithPaused = chains.stream().anyMatch(chain -> now.isBefore(of(chain).pausedUntil));
    for (var chain : chains) {
      var rollup = of(chain);
      var known = ledger.rollups().get(chain);
      if (decision.isCommit()) {
        rollup.score = Math.max(0, rollup.score - 1);
        rollup.committedAt = isWithPaused ? rollup.committedAt : now;
      } else if (isHeavy(start.bundle(), chain)) {
        rollup.heavyAt = now;
      } else if (couldAnswer
          && known != null
          && !run.answers().containsKey(chain)
          && !run.startedAt().isBefore(rollup.heavyAt.plus(timer))) {
        noteSilence(rollup, known.head().hash(), now);
      }
    }
  }

  /** Lighter legs fit between two blocks together, whatever their users make them do. */
  private static boolean isHeavy(Bundle bundle, ChainId chain) {
    var transactions = bundle.xts().stream().flatMap(xt -> xt.transactionsOn(chain).stream());
    return LegBudget.gasLimitOf(transactions.toList()) > LegBudget.GAS_USED;
  }

  /** A rollup without a new block since its last silence is down, and P2 soon passes it over. */
  private void noteSilence(Rollup rollup, Hash32 head, Instant now) {
    if (head.equals(rollup.silentOn)) {
      return;
    }
    var isRecent = now.isBefore(rollup.withheldAt.plus(timer.multipliedBy(MEMORY_IN_TIMERS)));
    rollup.score = Math.min(MOST, (isRecent ? rollup.score : 0) + PENALTY);
    rollup.withheldAt = now;
    rollup.silentOn = head;
    if (rollup.score >= OFTEN) {
      rollup.pausedUntil = now.plus(timer.multipliedBy(PAUSE_IN_TIMERS));
    }
  }

  /**
   * Returns a test for the offers that must wait now, given all offers that are ready. An offer for
   * a paused rollup waits only while one of its other rollups has something else to do.
   */
  Predicate<XtOffer> pausedAmong(List<XtOffer> ready, Instant now) {
    if (rollups.values().stream().noneMatch(rollup -> now.isBefore(rollup.pausedUntil))) {
      return _ -> false;
    }
    var paused = chainsWhere(rollup -> now.isBefore(rollup.pausedUntil));
    var wanted = chainsWhere(rollup -> now.isBefore(rollup.committedAt.plus(ACTIVE_FOR)));
    for (var offer : ready) {
      if (Collections.disjoint(paused, offer.xt().chains())) {
        wanted.addAll(offer.xt().chains());
      }
    }
    wanted.removeAll(paused);
    return offer ->
        !Collections.disjoint(paused, offer.xt().chains())
            && !Collections.disjoint(wanted, offer.xt().chains());
  }

  private Rollup of(ChainId chain) {
    return rollups.computeIfAbsent(chain, _ -> new Rollup());
  }

  private Set<ChainId> chainsWhere(Predicate<Rollup> test) {
    var chains = new HashSet<>(rollups.keySet());
    chains.removeIf(chain -> !test.test(of(chain)));
    return chains;
  }
}
