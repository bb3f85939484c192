package network.superblock.superblock;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.superblock.messages.Topic;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.superblock.postgres.AnnouncementOutbox;
import network.superblock.superblock.postgres.AnnouncementOutbox.Announcement;
import org.springframework.stereotype.Component;

/**
 * Writes the stored announcements to Kafka, in order. After a crash it may write some again, and
 * readers ignore the repeats. Confined to one thread.
 */
@Component
final class Announcer {

  private static final int AT_A_TIME = 256;
  private static final int PATIENCE_SECONDS = 40;

  private final AnnouncementOutbox announcements;
  private final TopicWriter topic;

  Announcer(AnnouncementOutbox announcements, TopicWriter topic) {
    this.announcements = announcements;
    this.topic = topic;
  }

  void tell() throws InterruptedException {
    var open = announcements.open(AT_A_TIME).collectList().blockOptional().orElseThrow();
    while (!open.isEmpty()) {
      append(open);
      announcements.announced(open.getLast().id()).block();
      open = announcements.open(AT_A_TIME).collectList().blockOptional().orElseThrow();
    }
  }

  private void append(List<Announcement> open) throws InterruptedException {
    var messages =
        open.stream().map(each -> OutgoingMessage.of(Topic.SUPERBLOCK, each.message())).toList();
    try {
      var _ = topic.append(messages).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new UnavailableException("the superblock topic does not take announcements", e);
    }
  }
}
