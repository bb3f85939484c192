package network.superblock.superblock.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.service.metrics.AccountMeters;
import network.superblock.superblock.PublishingStatus;
import network.superblock.superblock.domain.L1Change.Finalized;
import network.superblock.superblock.domain.L1Change.Followed;
import network.superblock.superblock.domain.L1Change.Included;
import network.superblock.superblock.domain.L1Change.Reorged;
import network.superblock.superblock.domain.L1Change.RollBackReorgedOut;
import network.superblock.superblock.domain.L1Change.RollBackSeen;
import network.superblock.superblock.domain.L1Change.RolledBack;
import network.superblock.superblock.domain.L1View;
import network.superblock.superblock.domain.StoredSettlement;
import network.superblock.superblock.l1.L1Receipt;
import network.superblock.superblock.l1.L1Writer;
import network.superblock.superblock.metrics.SuperblockMetrics.SendOutcome;
import network.superblock.superblock.postgres.ClosedSlotStore.SlotResult;
import network.superblock.superblock.postgres.SettlementStore.Applied;
import org.springframework.stereotype.Component;

/** Metrics on superblocks, L1 transactions and settlement latency. */
@Component
public final class SuperblockMetrics {

  /** The outcomes of trying to send an L1 transaction. One that would revert is not sent. */
  public enum SendOutcome {
    FIRST,
    REPLACEMENT,
    REPEATED,
    REVERTING,
    REFUSED
  }

  private static final double GWEI = 1e9;

  private final MeterRegistry meters;
  private final Counter reorged;
  private final Counter rebuilds;
  private final AccountMeters account;
  private final AtomicLong known;
  private final AtomicLong published;
  private final AtomicLong finalized;
  private final AtomicLong l1Block;
  private final AtomicLong halted;
  private final AtomicLong stuck;
  private final AtomicLong lastValid;
  private final AtomicLong voidBundles;

  SuperblockMetrics(MeterRegistry meters, L1Writer writer) {
    this.account = new AccountMeters(meters, "publisher", writer.publisher());
    this.meters = meters;
    // Register the counters at 0, so that Prometheus sees the first event as an increase.
    this.rebuilds = meters.counter("superblock.assembly.rebuilds");
    this.reorged = meters.counter("superblock.l1.reorged");
    this.voidBundles = gauge("superblock.void.bundles");
    this.known = gauge("superblock.known.number");
    this.published = gauge("superblock.l1.published.number");
    this.finalized = gauge("superblock.l1.finalized.number");
    this.l1Block = gauge("superblock.l1.block.number");
    this.halted = gauge("superblock.publishing.halted");
    this.stuck = gauge("superblock.publishing.stuck");
    this.lastValid = gauge("superblock.publishing.last.valid.number");
  }

  public void stored(SlotCheckResult slot, SlotResult stored) {
    var slotOutcome =
        switch (slot.closed().outcome()) {
          case Outcome.Built _ -> "built";
          case Outcome.NothingToSettle _ -> "nothing_to_settle";
        };
    meters.counter("superblock.assembly.slots", "outcome", slotOutcome).increment();
    switch (stored) {
      case SlotResult.Queued(var number) -> {
        known.set(number.value());
        superblock("queued");
      }
      case SlotResult.Refused(var refusal) -> {
        superblock("refused");
        rebuilds.increment(refusal.isRebuilding() ? 1 : 0);
      }
      case SlotResult.Outdated _ -> superblock("outdated");
      case SlotResult.Skipped _ -> {}
    }
  }

  public void polled(StoredSettlement settlement, L1View view) {
    known.set(settlement.highest().value());
    published.set(view.head().number().value());
    finalized.set(settlement.base().number().value());
    l1Block.set(view.latest().number());
  }

  public void voidBundles(long remaining) {
    voidBundles.set(remaining);
  }

  public void balance(BigInteger wei) {
    account.update(wei);
  }

  public void applied(Applied applied) {
    switch (applied.change()) {
      case Included _ -> timer("superblock.l1.inclusion.lag").record(applied.sinceClosed());
      case Finalized _ -> timer("superblock.l1.finality.lag").record(applied.sinceClosed());
      case Reorged _ -> reorged.increment();
      case RollBackSeen _ -> rollBack("seen");
      case RollBackReorgedOut _ -> rollBack("reorged_out");
      case RolledBack _ -> rollBack("finalized");
      case Followed _ -> {}
    }
  }

  public void sending(SendOutcome outcome) {
    meters
        .counter(
            "superblock.l1.publish.attempts", "outcome", outcome.name().toLowerCase(Locale.ROOT))
        .increment();
  }

  public void mined(L1Receipt receipt) {
    meters
        .counter(
            "superblock.l1.transactions", "outcome", receipt.succeeded() ? "included" : "reverted")
        .increment();
    meters.summary("superblock.l1.gas.used").record((double) receipt.gasUsed());
    meters.summary("superblock.l1.gas.price.gwei").record(receipt.gasPrice() / GWEI);
  }

  public void verified(Optional<String> fault) {
    meters
        .counter("superblock.l1.verifications", "outcome", fault.isPresent() ? "mismatch" : "sound")
        .increment();
  }

  public void status(PublishingStatus now) {
    halted.set(now instanceof PublishingStatus.Halted ? 1 : 0);
    stuck.set(
        now instanceof PublishingStatus.Stuck || now instanceof PublishingStatus.Unavailable
            ? 1
            : 0);
    if (now instanceof PublishingStatus.Halted stop) {
      lastValid.set(stop.lastValid().value());
    }
    if (now instanceof PublishingStatus.Working working) {
      lastValid.set(working.published().value());
    }
  }

  private void superblock(String outcome) {
    meters.counter("superblock.assembly.superblocks", "outcome", outcome).increment();
  }

  private void rollBack(String stage) {
    meters.counter("superblock.l1.rollbacks", "stage", stage).increment();
  }

  private Timer timer(String name) {
    return Timer.builder(name).publishPercentileHistogram().register(meters);
  }

  private AtomicLong gauge(String name) {
    return meters.gauge(name, new AtomicLong());
  }
}
