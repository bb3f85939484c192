package network.superblock.superblock;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.Ledger;
import network.superblock.protocol.message.RollupLedger.Membership;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.service.kafka.SlotReceiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.protocol.publishing.PrePublishCheck;
import network.superblock.protocol.publishing.SlotCheckResult;
import network.superblock.superblock.metrics.SuperblockMetrics;
import network.superblock.superblock.postgres.ClosedSlotStore;
import network.superblock.superblock.postgres.ClosedSlotStore.SlotResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Reads the slot topic and stores each slot's outcome. It resumes before the last slot's start,
 * whose ledger gives the state of settlement. Confined to the reader's thread.
 */
@Component
final class SlotFollower implements SlotReceiver {

  private static final Logger log = LoggerFactory.getLogger(SlotFollower.class);

  private final ClosedSlotStore store;
  private final SuperblockMetrics metrics;
  private final TopicClients topics;
  private Runnable onSuperblock = () -> {};
  // After a restart this is empty until the slot's start is read again.
  private Optional<SettledState> settled;
  private long rollBacks;
  private SlotLogPosition lastStart = SlotLogPosition.BEGINNING;
  private SlotLogPosition place = SlotLogPosition.BEGINNING;

  SlotFollower(
      ClosedSlotStore store, SuperblockMetrics metrics, TopicClients topics, SettledState genesis) {
    this.store = store;
    this.metrics = metrics;
    this.topics = topics;
    this.settled = Optional.of(genesis);
  }

  /** Starts reading, and calls the listener after it has stored a superblock. */
  TopicReader start(SlotLogPosition from, Runnable listener) {
    lastStart = from;
    place = from;
    onSuperblock = listener;
    if (!from.equals(SlotLogPosition.BEGINNING)) {
      settled = Optional.empty();
    }
    return topics.readSlots("slots", from, this);
  }

  @Override
  public void receive(List<SlotEntry> entries) {
    for (var entry : entries) {
      // A call that failed half way is repeated as a whole.
      if (entry.offset() < place.next()) {
        continue;
      }
      read(entry);
      place = entry.after();
    }
  }

  private void read(SlotEntry entry) {
    if (entry.record() instanceof Opens opens) {
      start(opens);
    }
    if (entry.record() instanceof SlotClosed closed) {
      settled.ifPresent(before -> keep(before, closed, entry.timestamp()));
    }
  }

  private void start(Opens opens) {
    var ledger = opens.opening().ledger();
    if (opens instanceof StartSlot) {
      settled.ifPresent(known -> requireToFollow(known, ledger));
    }
    var heads = new TreeMap<ChainId, ChainHead>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.membership() != Membership.RETIRED) {
            heads.put(chain, rollup.settled());
          }
        });
    settled = Optional.of(new SettledState(ledger.number(), ledger.hash(), ledger.built(), heads));
    rollBacks = ledger.rollBacks();
    lastStart = place;
  }

  private void keep(SettledState before, SlotClosed closed, Instant at) {
    var slot = PrePublishCheck.of(before, rollBacks, closed, at);
    var kept = store.keep(slot, lastStart).blockOptional().orElseThrow();
    if (slot instanceof SlotCheckResult.Built built) {
      settled = Optional.of(built.settled());
    }
    report(slot, kept);
    metrics.kept(slot, kept);
    if (slot instanceof SlotCheckResult.Built) {
      onSuperblock.run();
    }
  }

  private static void report(SlotCheckResult slot, SlotResult kept) {
    var number = slot.closed().slot();
    switch (kept) {
      case SlotResult.Queued(var superblock) ->
          log.info("slot {}: superblock {} is found valid", number, superblock);
      case SlotResult.Outdated(var superblock) ->
          log.info("slot {}: superblock {} was rolled back before it came", number, superblock);
      case SlotResult.Refused(var superblock, var reason, var lastValid) ->
          log.error(
              "slot {}: superblock {} is refused: {}. Nothing after superblock {} is published",
              number,
              superblock,
              reason,
              lastValid);
      case SlotResult.Skipped _ -> log.debug("slot {}: nothing to publish", number);
    }
  }

  /** Refuses a log that has a gap or belongs to another network. */
  private static void requireToFollow(SettledState known, Ledger ledger) {
    if (!known.number().equals(ledger.number()) || !known.hash().equals(ledger.hash())) {
      throw new IllegalStateException(
          "a slot starts after superblock %s %s, but this service knows the superblocks up to %s %s"
              .formatted(ledger.number(), ledger.hash(), known.number(), known.hash()));
    }
  }
}
