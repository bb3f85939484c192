package network.superblock.slot.metrics;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.SlotState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.stereotype.Component;

/**
 * Reports whether slots start, rollups deliver blocks and no rollup pair is suspended. Does not
 * affect readiness: the replica can still serve requests, and other replicas would report the same.
 */
@Component
public final class SlotHealth implements SlotObserver {

  /** How many slots may pass without a slot start, or a rollup's block, before health is DOWN. */
  private static final long TOLERATED = 1;

  private final SlotSchedule schedule;
  private final InstantSource clock;
  private final Instant began;
  private Optional<SlotOpening> last = Optional.empty();
  private Instant openedAt = Instant.EPOCH;

  public SlotHealth(SlotSchedule schedule, InstantSource clock) {
    this.schedule = schedule;
    this.clock = clock;
    this.began = clock.instant();
  }

  @Override
  public synchronized void read(SlotEntry entry, SlotState state) {
    if (entry.record() instanceof Opens opens) {
      last = Optional.of(opens.opening());
      openedAt = entry.timestamp();
    }
  }

  /** Reports DOWN once two consecutive slots have not started. */
  public Health slots() {
    var now = clock.instant();
    if (now.isBefore(schedule.genesis())) {
      return Health.unknown().withDetail("reason", "the first slot starts later").build();
    }
    var due = schedule.openAt(now);
    var started = last().map(SlotOpening::slot);
    var details = new LinkedHashMap<String, Object>();
    details.put("slot", due.value());
    started.ifPresent(slot -> details.put("started", slot.value()));
    // If this replica has not seen any slot start yet, measure the delay from its own startup.
    var since = started.orElseGet(() -> schedule.openAt(began)).value();
    if (due.value() - since <= TOLERATED) {
      return (started.isPresent() ? Health.up() : Health.unknown()).withDetails(details).build();
    }
    details.put(
        "reason", "no slot has started since slot " + since + ": look at the leader, Kafka and L1");
    return Health.down().withDetails(details).build();
  }

  /** Reports DOWN while a rollup has had no block accepted in recent slots. */
  public synchronized Health rollups() {
    var opening = last();
    if (opening.isEmpty() || opening.get().heads().isEmpty()) {
      return Health.unknown().build();
    }
    var details = new LinkedHashMap<String, Object>();
    var unresponsive = new ArrayList<String>();
    for (var chain : opening.get().heads().keySet()) {
      var rollup = Objects.requireNonNull(opening.get().ledger().rollups().get(chain));
      var slot = schedule.slotAt(rollup.head().timestamp());
      var missed = opening.get().slot().value() - 1 - slot.value();
      if (missed > TOLERATED) {
        unresponsive.add(chain.toString());
      }
      details.put(
          chain.toString(),
          "block %s in slot %s, %d s old when this slot opened%s%s"
              .formatted(
                  rollup.head().number(),
                  slot,
                  Math.max(0, Duration.between(rollup.head().timestamp(), openedAt).toSeconds()),
                  rollup.outstanding().isEmpty()
                      ? ""
                      : ", " + rollup.outstanding().size() + " bundles outstanding",
                  opening
                      .get()
                      .ledger()
                      .undecidedOn(chain)
                      .map(it -> ", instance %s is undecided".formatted(it.instance()))
                      .orElse("")));
    }
    if (unresponsive.isEmpty()) {
      return Health.up().withDetails(details).build();
    }
    details.put(
        "reason",
        "the network accepts no blocks of chain %s: look at the sequencer and block-store-service"
            .formatted(String.join(", ", unresponsive)));
    return Health.down().withDetails(details).build();
  }

  /** Reports DOWN while xTs are suspended between two rollups that take part in the slot. */
  public Health pairs() {
    var opening = last();
    if (opening.isEmpty()) {
      return Health.unknown().build();
    }
    var rollups = opening.get().heads().keySet();
    var suspended =
        opening.get().ledger().suspended().keySet().stream()
            .filter(pair -> rollups.contains(pair.first()) && rollups.contains(pair.second()))
            .map(pair -> pair.first() + " and " + pair.second())
            .toList();
    if (suspended.isEmpty()) {
      return Health.up().build();
    }
    var reason =
        "these pairs are suspended; docs/operators/alerts.md#pairsuspended says how to find the cause and resume them: ";
    return Health.down().withDetail("reason", reason + String.join(", ", suspended)).build();
  }

  private synchronized Optional<SlotOpening> last() {
    return last;
  }
}
