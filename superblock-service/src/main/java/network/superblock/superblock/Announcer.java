package network.superblock.superblock;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.metrics.SuperblockMetrics;
import network.superblock.superblock.postgres.AnnouncementOutbox;
import network.superblock.superblock.postgres.AnnouncementOutbox.Announcement;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;

/**
 * Writes the outbox's superblock status messages to Kafka, in order. Delivery is at least once, and
 * consumers ignore duplicates. Confined to one thread.
 */
@Component
@Scope("prototype")
final class Announcer {

  private static final int BATCH_SIZE = 256;
  private static final int TIMEOUT_SECONDS = 40;

  private final AnnouncementOutbox announcements;
  private final TopicWriter topic;
  private final OutageRetry retry;
  private final SuperblockMetrics metrics;
  private final int maxVoidXts;

  Announcer(
      AnnouncementOutbox announcements,
      TopicWriter topic,
      SuperblockMetrics metrics,
      PublishingProperties settings,
      List<DependencyMonitor> monitors) {
    this.announcements = announcements;
    this.topic = topic;
    this.metrics = metrics;
    this.maxVoidXts = settings.maxVoidXts();
    this.retry = new OutageRetry("announcer", monitors);
  }

  /** Blocks until the whole outbox is written to Kafka, retrying during outages. */
  void announce(Lease lease) throws InterruptedException {
    retry.run(() -> drainOutbox(lease));
  }

  /**
   * Sends the leader the next xTs of void superblocks, if any. The batch is not stored, because
   * each slot's ledger says which one the leader needs.
   */
  void returnVoidXts(Lease lease, Ledger ledger) throws InterruptedException {
    retry.run(() -> {
      metrics.voidBundles(announcements.countVoidBundles(ledger).blockOptional().orElseThrow());
      var batch = announcements.voidXts(lease, ledger, maxVoidXts).blockOptional();
      if (batch.isPresent()) {
        append(List.of(batch.get()));
      }
    });
  }

  private void drainOutbox(Lease lease) throws InterruptedException {
    var batch = announcements.unannounced(BATCH_SIZE).collectList().blockOptional().orElseThrow();
    while (!batch.isEmpty()) {
      append(batch.stream().map(Announcement::message).toList());
      announcements.announced(lease, batch.getLast().id()).block();
      batch = announcements.unannounced(BATCH_SIZE).collectList().blockOptional().orElseThrow();
    }
  }

  private void append(List<ProtocolMessage> batch) throws InterruptedException {
    var messages = batch.stream().map(each -> OutgoingMessage.of(Topic.SUPERBLOCK, each)).toList();
    try {
      var _ = topic.append(messages).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new UnavailableException("cannot write announcements to the superblock topic", e);
    }
  }
}
