package network.superblock.service.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.UnavailableException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores how far a service without a database has read the slot topic. The position is kept in
 * Kafka, as the committed offset of a consumer group that no consumer joins.
 */
public final class SharedSlotLogPosition {

  private static final Logger log = LoggerFactory.getLogger(SharedSlotLogPosition.class);

  private final KafkaBroker broker;
  private final String group;
  private final OutageLog outage =
      new OutageLog(log, "the position in the slot topic can be stored again");

  SharedSlotLogPosition(KafkaBroker broker, String group) {
    this.broker = broker;
    this.group = group;
  }

  /**
   * Returns the stored position at which the service resumes reading the slot topic. Returns empty
   * if there is none, or if Kafka denies access to it. Blocks.
   *
   * @throws UnavailableException if Kafka does not respond, or the topic has lost records that the
   *     service had already read
   */
  public Optional<SlotLogPosition> read() {
    try {
      var all =
          broker.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
      var kept = all.get(KafkaBroker.SLOTS);
      if (kept == null) {
        return Optional.empty();
      }
      var words = kept.metadata().split(" ", 4);
      if (words.length < 4) {
        return Optional.empty();
      }
      broker.requireSlotsUpTo(Long.parseLong(words[0]));
      var leader = new Leader(new Term(Long.parseLong(words[1])), words[3]);
      return Optional.of(
          new SlotLogPosition(kept.offset(), Optional.of(leader), Long.parseLong(words[2])));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted during a request to Kafka", e);
    } catch (ExecutionException e) {
      // Throw on a transient Kafka error, so that the caller retries. Reporting no stored offset
      // would make the service replay the whole topic after a mere broker failover.
      if (e.getCause() instanceof RetriableException) {
        throw new UnavailableException(
            "Kafka does not return the offsets of the group " + group, e);
      }
      log.warn("the position of the group {} is not known: {}", group, Failures.describe(e));
      return Optional.empty();
    }
  }

  /**
   * Asynchronously stores where this service resumes reading the slot topic after a restart.
   *
   * @param position where to resume; must directly follow a valid record of the leader
   * @param read the offset after the last record read, stored to detect whether the topic later
   *     loses records
   */
  public void store(SlotLogPosition position, long read) {
    var leader = position.leader().orElseThrow();
    var metadata = read + " " + leader.term() + " " + position.l1Block() + " " + leader.replica();
    var offsets = Map.of(KafkaBroker.SLOTS, new OffsetAndMetadata(position.next(), metadata));
    var stored = broker.admin().alterConsumerGroupOffsets(group, offsets).all();
    var _ =
        stored.whenComplete((_, e) -> {
          if (e == null) {
            outage.worked();
          } else {
            outage.failed(
                "the group " + group + " cannot store its position: " + Failures.describe(e));
          }
        });
  }
}
