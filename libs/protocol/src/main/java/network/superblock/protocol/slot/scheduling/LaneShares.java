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
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;

/**
 * Bounds the part of a rollup's time that a lane takes from the lanes above it. After each of its
 * instances the lane pauses on those rollups, unless no higher lane wants them. This only affects
 * the order of starts, so it is not in the log. See docs/protocol.md, "Lanes".
 */
public final class LaneShares {

  /** A lane whose instances fail gets an eighth of the time. Otherwise it gets half. */
  private static final int PAUSE_AFTER_WASTE = 7;

  /**
   * A lane counts as active for this long after a commit. A wallet that sends one xT after the
   * other has no offer for a moment, and a failing xT must not take the rollup in that moment.
   */
  private static final Duration ACTIVE_FOR = Duration.ofSeconds(5);

  /** An xT that is started again and again gets no more of the better lanes' time for free. */
  private static final int ATTEMPTS_IN_ITS_LANE = 3;

  /**
   * Good and established signers share their bundles, because two half-empty bundles take twice the
   * time of a full one. An abort keeps them apart for this long. So the cheaper standing can spoil
   * only one of the others' bundles in that time.
   */
  private static final Duration APART_FOR = Duration.ofSeconds(30);

  private record LaneOnChain(Lane lane, ChainId chain) {}

  private record Pause(Instant until, boolean isAfterWaste) {}

  private record Run(Lane lane, Instant startedAt) {}

  /** A rollup can blame any xT, so a blame counts only among the rollups of that xT. */
  private record SignerOnChains(Address signer, Set<ChainId> chains) {}

  private final Duration timer;
  private final Map<InstanceId, Run> runs = new HashMap<>();
  private final Map<LaneOnChain, Pause> pauses = new HashMap<>();
  private final Map<LaneOnChain, Instant> lastCommits = new HashMap<>();
  private final Map<ChainId, Instant> apartUntil = new HashMap<>();
  private final Set<SignerOnChains> demoted = new HashSet<>();

  public LaneShares(SlotRules rules) {
    this.timer = rules.schedule().scpTimer();
  }

  /** The queue has judged the signers again when it makes the offers of a new slot. */
  public void slotOpened() {
    demoted.clear();
  }

  /** Returns the lane in which an offer runs: the lowest if it keeps failing or a signer failed. */
  Lane laneOf(XtOffer offer, Instant now) {
    if (offer.attempt() >= ATTEMPTS_IN_ITS_LANE
        || (!demoted.isEmpty() && signersOf(offer).anyMatch(demoted::contains))) {
      return Lane.NEWCOMER;
    }
    return offer.lane() == Lane.GOOD && !areApart(offer.xt().chains(), now)
        ? Lane.ESTABLISHED
        : offer.lane();
  }

  private boolean areApart(Set<ChainId> chains, Instant now) {
    return chains.stream()
        .anyMatch(chain -> now.isBefore(apartUntil.getOrDefault(chain, Instant.MIN)));
  }

  /** Returns a test for the offers that must wait now, given all offers that are ready. */
  Predicate<XtOffer> pausedAmong(List<XtOffer> ready, Instant now) {
    if (pauses.values().stream().noneMatch(pause -> now.isBefore(pause.until()))) {
      return _ -> false;
    }
    var offered = new HashSet<LaneOnChain>();
    for (var offer : ready) {
      var lane = laneOf(offer, now);
      offer.xt().chains().forEach(chain -> offered.add(new LaneOnChain(lane, chain)));
    }
    return offer -> {
      var lane = laneOf(offer, now);
      return offer.xt().chains().stream().anyMatch(chain -> isPaused(lane, chain, offered, now));
    };
  }

  private boolean isPaused(Lane lane, ChainId chain, Set<LaneOnChain> offered, Instant now) {
    var pause = pauses.get(new LaneOnChain(lane, chain));
    if (pause == null || !now.isBefore(pause.until())) {
      return false;
    }
    return Stream.of(Lane.values())
        .filter(lane::isBelow)
        .map(higher -> new LaneOnChain(higher, chain))
        .anyMatch(
            higher -> offered.contains(higher) || (pause.isAfterWaste() && isActive(higher, now)));
  }

  private boolean isActive(LaneOnChain lane, Instant now) {
    return now.isBefore(lastCommits.getOrDefault(lane, Instant.MIN).plus(ACTIVE_FOR));
  }

  public void started(InstanceId instance, Lane lane, Instant now) {
    runs.put(instance, new Run(lane, now));
  }

  /**
   * Charges an instance to its lane.
   *
   * @param offers the slot's offers before the decision
   */
  public void decided(Decided end, Set<ChainId> chains, WaitingOffers offers, Instant now) {
    var run = runs.remove(end.instance());
    if (run == null) {
      return;
    }
    for (var culprit : end.culprits()) {
      var offer = offers.byId().get(culprit);
      if (offer != null) {
        signersOf(offer).forEach(demoted::add);
      }
    }
    // A leader that was paused must not charge its own delay.
    var took = Collections.min(List.of(Duration.between(run.startedAt(), now), timer));
    var isWaste = isWaste(end, run.lane(), took);
    var pause = new Pause(now.plus(took.multipliedBy(isWaste ? PAUSE_AFTER_WASTE : 1)), isWaste);
    for (var chain : chains) {
      var lane = new LaneOnChain(run.lane(), chain);
      if (run.lane() != Lane.ESTABLISHED) {
        pauses.put(lane, pause);
      }
      if (end.decision().isCommit()) {
        lastCommits.put(lane, now);
      } else if (run.lane() != Lane.NEWCOMER && !isCutOffEarly(end, took)) {
        apartUntil.put(chain, now.plus(APART_FOR));
      }
    }
  }

  /** A newcomer may have caused any abort. A large bundle of others may just have been slow. */
  private boolean isWaste(Decided end, Lane lane, Duration took) {
    return !end.decision().isCommit()
        && !isCutOffEarly(end, took)
        && (lane == Lane.NEWCOMER || !end.putsOff() || !end.culprits().isEmpty());
  }

  private boolean isCutOffEarly(Decided end, Duration took) {
    return end.decision() instanceof Decision.Abort(AbortReason.CutOff _, _)
        && took.compareTo(timer.dividedBy(2)) < 0;
  }

  private static Stream<SignerOnChains> signersOf(XtOffer offer) {
    var chains = offer.xt().chains();
    return offer.signers().stream().map(signer -> new SignerOnChains(signer, chains));
  }
}
