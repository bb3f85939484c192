package network.superblock.xtqueue;

import java.util.concurrent.ExecutionException;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.postgres.QueueStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Brings back the xTs that a restore of Postgres has lost, from their starts in the slot topic.
 * They enter as queued, and the leader's fold then gives them their history. Each replica does this
 * before it serves its API, because an app that is told of no such xT would pay again.
 */
@Component
public final class XtRebuilder implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(XtRebuilder.class);

  private final QueueStore store;
  private final TopicClients topics;
  private final XtValidator validator;
  private volatile boolean isDone;

  XtRebuilder(QueueStore store, TopicClients topics, XtValidator validator) {
    this.store = store;
    this.topics = topics;
    this.validator = validator;
  }

  /** Says whether the store has every xT that had run when this process started. */
  public boolean isDone() {
    return isDone;
  }

  @Override
  public void start() throws InterruptedException, ExecutionException {
    try (var reader = BackOff.DEFAULT.retry("looking for lost xTs", Outage::is, this::open)) {
      reader.caughtUp().toCompletableFuture().get();
    }
    isDone = true;
  }

  @Override
  public void stop() {}

  /** Reads the part of the log that is not folded yet. Close the reader when it has caught up. */
  TopicReader open() {
    return topics.readSlots(
        "lost-xts", store.position().slot(), entries -> entries.forEach(this::rebuild));
  }

  private void rebuild(SlotEntry entry) {
    if (!(entry.record() instanceof SlotRecord.StartSc start)) {
      return;
    }
    var stored = store.stored(start.bundle().ids());
    for (var xt : start.bundle().xts()) {
      if (!stored.contains(xt.id())
          && validator.checkBinding(xt, entry.timestamp()) instanceof XtValidation.Passed passed) {
        store.readmit(passed);
        log.info("xT {} of {} is rebuilt from the log", passed.id(), entry.timestamp());
      }
    }
  }
}
