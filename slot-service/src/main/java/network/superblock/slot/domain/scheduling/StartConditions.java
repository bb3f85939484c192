package network.superblock.slot.domain.scheduling;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.slot.domain.ledger.LedgerState;
import network.superblock.slot.domain.ledger.RollupLedgers;

/** Decides which offered bundle may start. See docs/spec/publisher.md, P2. */
public final class StartConditions {

  /** Caps the unsettled xTs, because each StartSlot lists them and must fit one Kafka record. */
  private static final int LEDGER_CAPACITY = 100_000;

  private final SlotRules rules;

  public StartConditions(SlotRules rules) {
    this.rules = rules;
  }

  /** Returns the oldest waiting bundle that may run concurrently with the running bundles. */
  public Optional<Bundle> next(OpenSlotState openSlot, Collection<Bundle> running, Instant now) {
    return openSlot.offers().waiting().stream()
        .map(XtOffer::bundle)
        .filter(bundle -> bundle.chains().stream().allMatch(chain -> isFree(chain, running)))
        .filter(bundle -> bundle.chains().stream().allMatch(chain -> isReady(openSlot, chain, now)))
        .filter(bundle -> !openSlot.ledger().suspensions().isAnyAmong(bundle.chains()))
        .findFirst()
        .filter(_ -> hasCapacity(openSlot.ledger(), running));
  }

  private static boolean isFree(ChainId chain, Collection<Bundle> running) {
    return running.stream().noneMatch(bundle -> bundle.concerns(chain));
  }

  private boolean isReady(OpenSlotState openSlot, ChainId chain, Instant now) {
    var ledger = openSlot.ledger();
    var rollup = ledger.rollups().get(chain);
    return rollup != null
        && rollup.membership() == Membership.ACTIVE
        && !ledger.isUndecidedOn(chain)
        && !RollupLedgers.blocksSettlement(rollup, ledger.sealed())
        && rollup.head().timestamp().plus(rules.schedule().duration()).isAfter(now)
        && (!openSlot.leftOut().contains(chain)
            || ledger.countUnsettledXts() < rules.maxUnsettled());
  }

  private static boolean hasCapacity(LedgerState ledger, Collection<Bundle> running) {
    var unsettled = ledger.unsettled().values().stream().mapToInt(StartConditions::weightOf).sum();
    return unsettled + running.stream().mapToInt(Bundle::size).sum() < LEDGER_CAPACITY;
  }

  /**
   * Estimates how much space an unsettled bundle takes in the record that starts a slot, in units
   * of one xT id (32 bytes).
   */
  private static int weightOf(CommittedBundle bundle) {
    return bundle.ids().size() + 1 + bundle.participants().size() / 4;
  }
}
