package network.superblock.protocol.slot.scheduling;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.slot.ledger.RollupLedgers;

/** Chooses the bundles that start now. See docs/protocol.md, P2 and "Bundles". */
public final class BundleScheduler {

  /** Every StartSlot lists the unsettled xTs, and must fit into one record. */
  private static final int LEDGER_CAPACITY = 100_000;

  /** A bundle ends at this size, so that its start, votes and decision each fit into a record. */
  private static final int FULL_BYTES = 512 * 1024;

  private static final int DIGEST_BYTES = 80;

  /** Bounds the work for an xT with very many signers. */
  private static final int SIGNERS_ORDERED = 8;

  /** Each xT that runs in turn needs its own round of messages within the SCP timer. */
  private static final int TURNS = 8;

  private enum Mode {
    TOGETHER,
    IN_TURN,
    ALONE
  }

  private record WalletOnChain(ChainId chain, Address signer) {}

  /** A bundle to start, and the lane of its xTs. */
  public record Start(Bundle bundle, Lane lane) {}

  private final SlotRules rules;
  private final BundleHistory pastBundles;
  private final LaneShares shares;
  private final WithheldVotes withheld;
  private boolean hasPausedOffers;

  public BundleScheduler(
      SlotRules rules, BundleHistory pastBundles, LaneShares shares, WithheldVotes withheld) {
    this.rules = rules;
    this.pastBundles = pastBundles;
    this.shares = shares;
    this.withheld = withheld;
  }

  /** Says whether a pause kept an offer back the last time. No timer ends a pause. */
  public boolean hasPausedOffers() {
    return hasPausedOffers;
  }

  /** Returns the bundles to start beside the running ones, in this order. */
  public List<Start> startable(OpenSlotState openSlot, List<Bundle> running, Instant now) {
    var starting = new ArrayList<Start>();
    var taken = new TreeSet<ChainId>();
    running.forEach(bundle -> taken.addAll(bundle.chains()));
    // A rollup with a full draft only counts as busy, so old xTs keep reserving their chains.
    openSlot
        .ledger()
        .rollups()
        .forEach((chain, rollup) -> {
          if (pastBundles.isFull(chain, rollup)) {
            taken.add(chain);
          }
        });
    var room =
        LEDGER_CAPACITY
            - openSlot.ledger().unsettled().values().stream()
                .mapToInt(BundleScheduler::weightOf)
                .sum();
    for (var bundle : running) {
      room -= bundle.size();
    }
    var offers = inOrderOfLanes(readyOffers(openSlot, now), openSlot, now);
    var passedOver = new HashSet<WalletOnChain>();
    for (var i = 0; i < offers.size() && room > 0; i++) {
      if (running.size() + starting.size() >= rules.maxConcurrentInstances()) {
        break;
      }
      var offer = offers.get(i);
      var chains = offer.xt().chains();
      if (Collections.disjoint(taken, chains)
          && Collections.disjoint(passedOver, accountsOf(offer))) {
        var bundle = fill(offers.subList(i, offers.size()), passedOver, openSlot, now);
        starting.add(new Start(bundle, shares.laneOf(offer, now)));
        room -= bundle.size();
        taken.addAll(chains);
      } else {
        passedOver.addAll(accountsOf(offer));
        if (isReserving(offer, now)) {
          taken.addAll(chains);
        }
      }
    }
    return starting;
  }

  /**
   * Leaves out the offers of paused lanes and rollups, and moves newcomers to the front, so that
   * they get their share at once. No offer overtakes one of its wallet, or one that reserves its
   * chains.
   */
  private List<XtOffer> inOrderOfLanes(List<XtOffer> byRank, OpenSlotState openSlot, Instant now) {
    var yields = withheld.pausedAmong(byRank, now);
    // No lane pauses for an offer that yields, or both would wait for each other.
    var isPaused =
        yields
            .or(shares.pausedAmong(byRank.stream().filter(yields.negate()).toList(), now))
            .or(offer -> isTooEarly(offer, openSlot, now));
    hasPausedOffers = byRank.stream().anyMatch(isPaused);
    if (!hasPausedOffers && byRank.stream().noneMatch(offer -> offer.lane() == Lane.NEWCOMER)) {
      return byRank;
    }
    var front = new ArrayList<XtOffer>();
    var rest = new ArrayList<XtOffer>();
    var paused = new HashSet<WalletOnChain>();
    var inRest = new HashSet<WalletOnChain>();
    var isReserved = false;
    for (var offer : byRank) {
      var accounts = accountsOf(offer);
      if (isPaused.test(offer) || !Collections.disjoint(paused, accounts)) {
        paused.addAll(accounts);
      } else if (offer.lane() == Lane.NEWCOMER
          && !isReserved
          && Collections.disjoint(inRest, accounts)) {
        front.add(offer);
      } else {
        rest.add(offer);
        inRest.addAll(accounts);
        isReserved |= isReserving(offer, now);
      }
    }
    front.addAll(rest);
    return front;
  }

  /**
   * A slot usually opens just before a block is due, and the queue offers its retries then. An xT
   * that fails on a new head would fail each time, so it waits for the old slot's cutover.
   */
  private boolean isTooEarly(XtOffer offer, OpenSlotState openSlot, Instant now) {
    var schedule = rules.schedule();
    return offer.attempt() >= 2
        && pastBundles.isSuspect(offer.id())
        && now.isBefore(schedule.cutoverOf(openSlot.slot()).minus(schedule.duration()));
  }

  /** The bundle's own fields and its rollups' ids take room in the record too. */
  private static int weightOf(CommittedBundle bundle) {
    return bundle.ids().size() + 1 + bundle.participants().size() / 4;
  }

  private static List<WalletOnChain> accountsOf(XtOffer offer) {
    return offer.xt().chains().stream()
        .flatMap(chain ->
            offer.signers().stream()
                .limit(SIGNERS_ORDERED)
                .map(signer -> new WalletOnChain(chain, signer)))
        .toList();
  }

  /** An offer that waits for a rollup to catch up must not hold the others meanwhile. */
  private List<XtOffer> readyOffers(OpenSlotState openSlot, Instant now) {
    var known = new HashMap<ChainId, Boolean>();
    Predicate<ChainId> ready =
        chain -> known.computeIfAbsent(chain, _ -> keepsUp(openSlot, chain, now));
    return openSlot.offers().byRank().stream()
        .filter(offer -> now.isBefore(offer.expiresAt()))
        .filter(offer -> offer.xt().chains().stream().allMatch(ready))
        .filter(offer -> !openSlot.ledger().suspensions().isAnyAmong(offer.xt().chains()))
        .toList();
  }

  /**
   * Bundles the first offer with later ones for the same rollups, and keeps each wallet's order.
   */
  private Bundle fill(
      List<XtOffer> offers, Set<WalletOnChain> earlier, OpenSlotState openSlot, Instant now) {
    var history = openSlot.offers();

    var first = offers.getFirst();
    var mode = modeOf(first, history);
    if (mode == Mode.ALONE) {
      return Bundle.of(first.xt());
    }
    var chains = first.xt().chains();
    var lane = shares.laneOf(first, now);
    // A retried bundle takes no xT with fewer put-offs, and halves with each further retry.
    // Otherwise a stream of bad xTs could make it fail for ever.
    var putOffs = history.putOffsOf(first);
    var largest =
        mode == Mode.IN_TURN
            ? Math.min(TURNS, rules.maxBundleSize())
            : pastBundles.limitOf(chains, lane, openSlot.slot(), now);
    var limit = Math.max(1, largest >> Math.clamp(putOffs - 1, 0, 10));
    var xts = new ArrayList<XtRequest>();
    var passedOver = new HashSet<>(earlier);
    var bytes = 0L;
    for (var offer : offers) {
      if (xts.size() == limit || bytes >= FULL_BYTES) {
        break;
      }
      var named = offer.xt().chains();
      if (named.equals(chains)
          && shares.laneOf(offer, now) == lane
          && modeOf(offer, history) == mode
          && history.putOffsOf(offer) >= putOffs
          && Collections.disjoint(passedOver, accountsOf(offer))) {
        xts.add(offer.xt());
        bytes +=
            RequestLimits.sizeOf(offer.xt()) + (long) DIGEST_BYTES * named.size() * named.size();
      } else {
        passedOver.addAll(accountsOf(offer));
      }
    }
    return new Bundle(xts, mode == Mode.IN_TURN && xts.size() > 1);
  }

  private Mode modeOf(XtOffer offer, WaitingOffers history) {
    if (pastBundles.hasConflicted(offer.id())) {
      return Mode.IN_TURN;
    }
    return history.isBlamed(offer) || pastBundles.isSuspect(offer.id())
        ? Mode.ALONE
        : Mode.TOGETHER;
  }

  /** Whether xTs may start with the rollup. */
  public boolean isReady(OpenSlotState openSlot, ChainId chain, Instant now) {
    return keepsUp(openSlot, chain, now)
        && !pastBundles.isFull(chain, requireNonNull(openSlot.ledger().rollups().get(chain)));
  }

  private boolean keepsUp(OpenSlotState openSlot, ChainId chain, Instant now) {
    var ledger = openSlot.ledger();
    var rollup = ledger.rollups().get(chain);
    return rollup != null
        && rollup.membership() == Membership.ACTIVE
        && !RollupLedgers.holdsUp(rollup, ledger.sealed())
        && rollup.head().timestamp().plus(rules.schedule().duration()).isAfter(now)
        && (!openSlot.leftOut().contains(chain)
            || ledger.countUnsettledXts() < rules.maxUnsettled());
  }

  /** An old xT reserves its chains until it can start, so one with many chains cannot starve. */
  private boolean isReserving(XtOffer offer, Instant now) {
    return !now.isBefore(offer.queuedAt().plus(rules.reserveAfter()));
  }
}
