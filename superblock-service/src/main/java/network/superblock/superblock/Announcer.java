package network.superblock.superblock;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.superblock.messages.Topic;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.TopicPositions.Lease;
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

  Announcer(AnnouncementOutbox announcements, TopicWriter topic, List<DependencyMonitor> monitors) {
    this.announcements = announcements;
    this.topic = topic;
    this.retry = new OutageRetry("announcer", monitors);
  }

  /** Blocks until the whole outbox is written to Kafka, retrying during outages. */
  void announce(Lease lease) throws InterruptedException {
    retry.run(() -> drainOutbox(lease));
  }

  private void drainOutbox(Lease lease) throws InterruptedException {
    var batch = announcements.unannounced(BATCH_SIZE).collectList().blockOptional().orElseThrow();
    while (!batch.isEmpty()) {
      append(batch);
      announcements.announced(lease, batch.getLast().id()).block();
      batch = announcements.unannounced(BATCH_SIZE).collectList().blockOptional().orElseThrow();
    }
  }

  private void append(List<Announcement> batch) throws InterruptedException {
    var messages =
        batch.stream().map(each -> OutgoingMessage.of(Topic.SUPERBLOCK, each.message())).toList();
    try {
      var _ = topic.append(messages).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new UnavailableException("cannot write announcements to the superblock topic", e);
    }
  }
}
